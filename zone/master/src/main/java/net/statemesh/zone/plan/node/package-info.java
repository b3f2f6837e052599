// SPDX-License-Identifier: Apache-2.0
/** Pure tracking of node Lease renewals. */
@NullMarked
package net.statemesh.zone.plan.node;

import org.jspecify.annotations.NullMarked;
