// SPDX-License-Identifier: Apache-2.0
/** Moves evidence from the queues of the nodes and the zone into the billing service's store. */
@NullMarked
package net.statemesh.metering.collect;

import org.jspecify.annotations.NullMarked;
