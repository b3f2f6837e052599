// SPDX-License-Identifier: Apache-2.0
/** Runs the node's side of the health protocol on real sockets and clocks. */
@NullMarked
package net.statemesh.node.health;

import org.jspecify.annotations.NullMarked;
