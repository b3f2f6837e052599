// SPDX-License-Identifier: Apache-2.0
/**
 * Exposes a volume through Linux's ublk driver. Constants and layouts follow {@code linux/ublk_cmd.h} and
 * {@code linux/io_uring.h}.
 */
@NullMarked
package net.statemesh.storage.ublk;

import org.jspecify.annotations.NullMarked;
