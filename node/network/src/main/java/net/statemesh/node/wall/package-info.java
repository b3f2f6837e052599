// SPDX-License-Identifier: Apache-2.0
/** Enforces network policies for this node's pods, and connects them to Services. */
@NullMarked
package net.statemesh.node.wall;

import org.jspecify.annotations.NullMarked;
