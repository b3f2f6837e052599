// SPDX-License-Identifier: Apache-2.0
/** The protocol between a primary and its replicas, and the replica's side of it. */
@NullMarked
package net.statemesh.block.copy;

import org.jspecify.annotations.NullMarked;
