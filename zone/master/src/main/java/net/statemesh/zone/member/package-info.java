// SPDX-License-Identifier: Apache-2.0
/**
 * Runs a health member pod on each node that has a kubelet instead of StateMesh's agent.
 *
 * <p>The members are not a DaemonSet, whose pods would share one service account. Each has its own, which can read only
 * the keys of its node.
 */
@NullMarked
package net.statemesh.zone.member;

import org.jspecify.annotations.NullMarked;
