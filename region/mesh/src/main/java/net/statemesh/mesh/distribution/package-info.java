// SPDX-License-Identifier: Apache-2.0
/**
 * Carries the membership and the members' locations from control machines to members.
 *
 * <p>Start with {@link net.statemesh.mesh.distribution.MembershipServer} and
 * {@link net.statemesh.mesh.distribution.MembershipClient}. They use TLS outside the tunnel, so a member that has
 * missed key changes can always catch up.
 */
@NullMarked
package net.statemesh.mesh.distribution;

import org.jspecify.annotations.NullMarked;
