// SPDX-License-Identifier: Apache-2.0
/**
 * Incremental, encrypted backups in a customer's S3 bucket. {@code Backups} schedules them, {@code BackupWriter}
 * uploads and verifies one, {@code BackupHistory} decides which to restore and which to delete, and {@code Repository}
 * reads them. docs/formats.md describes the folder.
 */
@NullMarked
package net.statemesh.volumes.backup;

import org.jspecify.annotations.NullMarked;
