// SPDX-License-Identifier: Apache-2.0
/**
 * The on-disk storage of one replica. docs/formats.md describes the layout.
 *
 * <p>Changes to data, checksums and extent maps are one journal record with one sync. After a crash, the journal is
 * replayed up to the first torn record. A write of a whole extent bypasses the journal, so its data is written only
 * once.
 *
 * <p>Before the volume overwrites a block that a snapshot shares, the replica saves that block in the same record.
 * Copying the whole extent would multiply scattered writes, and redirecting the new block would fragment the volume.
 */
@NullMarked
package net.statemesh.block.store;

import org.jspecify.annotations.NullMarked;
