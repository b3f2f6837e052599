// SPDX-License-Identifier: Apache-2.0
/** Applies the chain's node elections: which nodes get new pods, and which are evacuated. */
@NullMarked
package net.statemesh.zone.election;

import org.jspecify.annotations.NullMarked;
