// SPDX-License-Identifier: Apache-2.0
/**
 * The work that the metadata service does on the bucket: compaction, metadata backups, rebuilds, checks and garbage
 * collection.
 *
 * <p>Garbage collection marks unreferenced objects that are older than a day, and deletes those that were marked a day
 * ago. It backs up first and stops at any error, and the service refuses new references to objects that it could have
 * marked. After a rebuild, the previous service stops before it deletes anything.
 */
@NullMarked
package net.statemesh.files.maintenance;

import org.jspecify.annotations.NullMarked;
