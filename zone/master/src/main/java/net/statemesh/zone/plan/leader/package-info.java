// SPDX-License-Identifier: Apache-2.0
/** The pure state machine of leader election. */
@NullMarked
package net.statemesh.zone.plan.leader;

import org.jspecify.annotations.NullMarked;
