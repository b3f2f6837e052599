// SPDX-License-Identifier: Apache-2.0
/** Marks nodes that have stopped reporting, and provides node states to other controllers. */
@NullMarked
package net.statemesh.zone.node;

import org.jspecify.annotations.NullMarked;
