// SPDX-License-Identifier: Apache-2.0
/**
 * The file system inside a mount's daemon. Start with {@link net.statemesh.files.client.SharedFileSystem}.
 *
 * <p>A file consists of extents, each a range of a compressed and encrypted block. Writes are buffered until
 * {@code close}, {@code fsync}, a change of a lock, or a limit of size or time. A commit uploads the objects first, and
 * then stores the extents and the size in one transaction. A small commit is staged in the database instead, and the
 * service packs it into an object later.
 *
 * <p>When the session expires, the daemon discards its buffers. A lock can guard any file, so the mount accepts no
 * change until the files that lost a lock are closed.
 */
@NullMarked
package net.statemesh.files.client;

import org.jspecify.annotations.NullMarked;
