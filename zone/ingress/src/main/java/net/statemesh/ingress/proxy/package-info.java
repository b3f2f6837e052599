// SPDX-License-Identifier: Apache-2.0
/**
 * Forwards traffic between clients (the <em>front</em>) and replicas (the <em>back</em>). A request stays on one event
 * loop, and its bytes are streamed. A sweep checks deadlines once a second. Start with {@code Exchange}.
 *
 * <p>The router tracks HTTP/2 streams and flow control itself, because Netty's channel for each stream costs too much
 * CPU time. Netty still parses frames and HPACK, and h2spec tests the result. No {@code Via} header is sent, because
 * some servers disable compression when they see it.
 *
 * <p>Each retry uses the current route table, so it can reach new replicas and never goes to a terminated one.
 * Deadlines count only the seconds in which the router ran, so a paused machine causes no timeouts. Each application
 * may start only a few requests per iteration of an event loop, so a flood on one does not hold up the others.
 */
@NullMarked
package net.statemesh.ingress.proxy;

import org.jspecify.annotations.NullMarked;
