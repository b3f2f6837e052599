// SPDX-License-Identifier: Apache-2.0
/**
 * Incremental, encrypted backups in a customer's S3 bucket. {@code Backups} schedules them, {@code BackupWriter}
 * uploads and verifies one, {@code BackupHistory} decides which to restore and which to delete, and {@code Repository}
 * reads them. docs/formats.md describes the folder.
 *
 * <p>A backup gets its index and its verification mark only after every extent was downloaded and checked. The mark is
 * in the bucket, so a new zone needs no other state. Histories are linked by volume ID, because a new, empty volume of
 * the same name must not expire the backups of a lost one.
 *
 * <p>A restore fills a lost range with a searchable text, because zeros would pass as empty database pages. A folder
 * has no lock, so only one zone may write to it.
 */
@NullMarked
package net.statemesh.volumes.backup;

import org.jspecify.annotations.NullMarked;
