// SPDX-License-Identifier: Apache-2.0
/**
 * The work that the metadata service does on the bucket: compaction, metadata backups, rebuilds, checks and garbage
 * collection.
 */
@NullMarked
package net.statemesh.files.maintenance;

import org.jspecify.annotations.NullMarked;
