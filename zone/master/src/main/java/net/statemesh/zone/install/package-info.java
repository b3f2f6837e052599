// SPDX-License-Identifier: Apache-2.0
/** Installs and uninstalls a zone's CRDs, RBAC objects, settings and pods. */
@NullMarked
package net.statemesh.zone.install;

import org.jspecify.annotations.NullMarked;
