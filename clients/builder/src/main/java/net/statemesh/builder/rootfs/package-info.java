// SPDX-License-Identifier: Apache-2.0
/**
 * The files of an image in a folder: unpacking, copying, and packing what has changed. Start with {@code RootFolder}.
 */
@NullMarked
package net.statemesh.builder.rootfs;

import org.jspecify.annotations.NullMarked;
