// SPDX-License-Identifier: Apache-2.0
/**
 * The kernel's FUSE protocol (fuse(4)). {@link net.statemesh.files.fuse.FuseServer} serves a
 * {@link net.statemesh.files.fuse.Operations}.
 */
@NullMarked
package net.statemesh.files.fuse;

import org.jspecify.annotations.NullMarked;
