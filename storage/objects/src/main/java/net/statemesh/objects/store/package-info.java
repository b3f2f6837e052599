// SPDX-License-Identifier: Apache-2.0
/**
 * Durable storage in one folder. SQLite holds all metadata and small content, and larger content lies in immutable
 * files. A file is synced before the row that names it is committed, and is removed only when no row names it.
 *
 * <p>One thread applies all changes. It checks conditions, quotas and object lock, which makes them exact, and waiting
 * changes share one sync. A read pins its files, so a deletion cannot interrupt a download. Content is not verified
 * when it is read, because the volume authenticates each block.
 *
 * <p>After an I/O error, the state of the disk is unknown, so the server exits. It does not start with data files but
 * no database, because the sweep of unnamed files would erase them.
 */
@NullMarked
package net.statemesh.objects.store;

import org.jspecify.annotations.NullMarked;
