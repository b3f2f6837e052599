// SPDX-License-Identifier: Apache-2.0
/** The door to a volume: the Network Block Device protocol (fixed newstyle, simple replies) on a unix socket. */
@NullMarked
package net.statemesh.storage.nbd;

import org.jspecify.annotations.NullMarked;
