// SPDX-License-Identifier: Apache-2.0
/** The one node that may write a volume: it sends each write to all copies, and keeps them equal. All of it runs in one thread. */
@NullMarked
package net.statemesh.block.head;

import org.jspecify.annotations.NullMarked;
