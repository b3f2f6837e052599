// SPDX-License-Identifier: Apache-2.0
/**
 * Gives each project its namespace, network policies, quota and permissions, and empties it on deletion.
 *
 * <p>A suspension is a pause quota that the master maintains, so it needs no billing. A deleted project's name stays
 * with its owner, because erasing all that refers to it would depend on offline nodes and on other projects' objects.
 */
@NullMarked
package net.statemesh.zone.project;

import org.jspecify.annotations.NullMarked;
