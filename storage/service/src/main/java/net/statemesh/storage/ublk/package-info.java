// SPDX-License-Identifier: Apache-2.0
/** A volume as a block device of Linux' ublk driver. Numbers and layouts are those of {@code linux/ublk_cmd.h} and {@code linux/io_uring.h}. */
@NullMarked
package net.statemesh.storage.ublk;

import org.jspecify.annotations.NullMarked;
