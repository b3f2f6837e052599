// SPDX-License-Identifier: Apache-2.0
/** The pod network of this node: the CNI plugin and routes to other nodes. */
@NullMarked
package net.statemesh.node.network;

import org.jspecify.annotations.NullMarked;
