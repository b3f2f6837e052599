// SPDX-License-Identifier: Apache-2.0
/** One copy of a volume in files: its journal, its extents, its snapshots. docs/formats.md has the layout. */
@NullMarked
package net.statemesh.block.store;

import org.jspecify.annotations.NullMarked;
