// SPDX-License-Identifier: Apache-2.0
/** Network policies around the pods of this node, and the Services that they reach. */
@NullMarked
package net.statemesh.node.wall;

import org.jspecify.annotations.NullMarked;
