// SPDX-License-Identifier: Apache-2.0
/**
 * The kernel's FUSE protocol (fuse(4)). {@link net.statemesh.files.fuse.FuseServer} serves a
 * {@link net.statemesh.files.fuse.Operations}.
 *
 * <p>A mount survives its daemon. A shell holds the descriptor, node IDs are never reused, and directory offsets are
 * hashes of names. Requests in progress and open files are kept in memory-mapped files, because kernels before 6.9
 * cannot resend requests.
 */
@NullMarked
package net.statemesh.files.fuse;

import org.jspecify.annotations.NullMarked;
