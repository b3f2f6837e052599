// SPDX-License-Identifier: Apache-2.0
/** Holds the zone's Lease, and blocks writes from a master that does not lead. */
@NullMarked
package net.statemesh.zone.leader;

import org.jspecify.annotations.NullMarked;
