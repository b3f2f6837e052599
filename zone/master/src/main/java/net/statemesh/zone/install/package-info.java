// SPDX-License-Identifier: Apache-2.0
/**
 * Installs and uninstalls a zone's CRDs, RBAC objects, settings and pods.
 *
 * <p>The API server computes the plan from a dry run of each object, so defaults and other managers' fields cause no
 * false differences. The objects that the master keeps in each project share one name, which lets its roles be limited
 * to that name.
 */
@NullMarked
package net.statemesh.zone.install;

import org.jspecify.annotations.NullMarked;
