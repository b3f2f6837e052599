// SPDX-License-Identifier: Apache-2.0
/** A small blocking HTTP and WebSocket server on Netty, which runs each request on a virtual thread. */
@NullMarked
package net.statemesh.console.http;

import org.jspecify.annotations.NullMarked;
