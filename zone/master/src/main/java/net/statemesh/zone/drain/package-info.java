// SPDX-License-Identifier: Apache-2.0
/** Tracks which nodes are being drained, and reports their progress. */
@NullMarked
package net.statemesh.zone.drain;

import org.jspecify.annotations.NullMarked;
