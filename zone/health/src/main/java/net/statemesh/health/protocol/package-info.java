// SPDX-License-Identifier: Apache-2.0
/**
 * The health protocol's messages, timing and wire format.
 *
 * <p>A message is a UDP datagram of at most 256 bytes, authenticated by HMAC-SHA-256 with a key for each pair of peers.
 * It contains the receiver's incarnation and a sequence number, so a replay is rejected even after a restart. ICMP echo
 * is not authenticated: a forger can make a dead machine look alive, but not a live one dead.
 */
@NullMarked
package net.statemesh.health.protocol;

import org.jspecify.annotations.NullMarked;
