// SPDX-License-Identifier: Apache-2.0
/**
 * Lets commands query the mesh process of their machine.
 *
 * <p>Start with {@link net.statemesh.mesh.status.MeshControl}.
 */
@NullMarked
package net.statemesh.mesh.status;

import org.jspecify.annotations.NullMarked;
