// SPDX-License-Identifier: Apache-2.0
/** Runs a health member pod on each node that has a kubelet instead of StateMesh's agent. */
@NullMarked
package net.statemesh.zone.member;

import org.jspecify.annotations.NullMarked;
