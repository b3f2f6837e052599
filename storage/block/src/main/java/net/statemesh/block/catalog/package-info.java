// SPDX-License-Identifier: Apache-2.0
/** What the zone agrees on about each volume: who may write, which copies count, where copies belong. */
@NullMarked
package net.statemesh.block.catalog;

import org.jspecify.annotations.NullMarked;
