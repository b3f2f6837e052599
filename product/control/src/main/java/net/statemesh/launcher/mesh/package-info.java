// SPDX-License-Identifier: Apache-2.0
/**
 * Installs the mesh as a host service.
 *
 * <p>Start with {@link net.statemesh.launcher.mesh.MeshService}.
 */
@NullMarked
package net.statemesh.launcher.mesh;

import org.jspecify.annotations.NullMarked;
