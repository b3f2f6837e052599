// SPDX-License-Identifier: Apache-2.0
/**
 * Holds what a member needs to restart without a control plane.
 *
 * <p>Start with {@link net.statemesh.mesh.state.MeshFolder}.
 */
@NullMarked
package net.statemesh.mesh.state;

import org.jspecify.annotations.NullMarked;
