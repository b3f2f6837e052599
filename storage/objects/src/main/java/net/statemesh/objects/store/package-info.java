// SPDX-License-Identifier: Apache-2.0
/**
 * Durable storage in one folder. SQLite holds all metadata and small content, and larger content lies in immutable
 * files. A file is synced before the row that names it is committed, and is removed only when no row names it.
 */
@NullMarked
package net.statemesh.objects.store;

import org.jspecify.annotations.NullMarked;
