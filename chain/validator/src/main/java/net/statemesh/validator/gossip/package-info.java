// SPDX-License-Identifier: Apache-2.0
/** Peer connections and their messages, over mutually authenticated TLS. */
@NullMarked
package net.statemesh.validator.gossip;

import org.jspecify.annotations.NullMarked;
