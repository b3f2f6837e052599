// SPDX-License-Identifier: Apache-2.0
/**
 * Defines who belongs to the mesh.
 *
 * <p>Start with {@link net.statemesh.mesh.membership.Grant} and {@link net.statemesh.mesh.membership.Membership}. A
 * {@link net.statemesh.mesh.membership.SignedUpdate} carries a membership, or a change to it, from a control machine to
 * a member.
 */
@NullMarked
package net.statemesh.mesh.membership;

import org.jspecify.annotations.NullMarked;
