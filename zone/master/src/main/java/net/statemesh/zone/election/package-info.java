// SPDX-License-Identifier: Apache-2.0
/** The zone does what the chain says: which nodes get work, and which lose it. */
@NullMarked
package net.statemesh.zone.election;

import org.jspecify.annotations.NullMarked;
