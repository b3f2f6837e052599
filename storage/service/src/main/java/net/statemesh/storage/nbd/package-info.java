// SPDX-License-Identifier: Apache-2.0
/** Serves a volume over the Network Block Device protocol (fixed newstyle, simple replies) on a Unix socket. */
@NullMarked
package net.statemesh.storage.nbd;

import org.jspecify.annotations.NullMarked;
