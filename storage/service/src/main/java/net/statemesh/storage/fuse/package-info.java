// SPDX-License-Identifier: Apache-2.0
/**
 * Serves a volume as a single file through FUSE, from the event loop of its primary, so that a loop device can use it.
 * Start with {@code FuseServer}. The protocol is described in fuse(4).
 */
@NullMarked
package net.statemesh.storage.fuse;

import org.jspecify.annotations.NullMarked;
