// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

/** Sends messages to peers. Messages may be lost, delayed or reordered. */
public interface Outbox {
    void send(long peer, Message message);

    /** Reports a peer that has sent what no honest node sends. */
    default void penalize(long peer, String reason) {}
}
