// SPDX-License-Identifier: Apache-2.0
/**
 * Peer connections and their messages, over mutually authenticated TLS.
 *
 * <p>Peers are limited per subnet, so that one party cannot take all connections. Bans expire and configured peers are
 * exempt, so that a scoring mistake cannot separate validators that list each other.
 */
@NullMarked
package net.statemesh.validator.gossip;

import org.jspecify.annotations.NullMarked;
