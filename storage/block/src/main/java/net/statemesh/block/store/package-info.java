// SPDX-License-Identifier: Apache-2.0
/** The on-disk storage of one replica. docs/formats.md describes the layout. */
@NullMarked
package net.statemesh.block.store;

import org.jspecify.annotations.NullMarked;
