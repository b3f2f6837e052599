// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

/** Where messages go. They may be lost, late or in another order. */
public interface Outbox {
    void send(long peer, Message message);

    /** Reports a peer that has sent what no honest node sends. */
    default void penalize(long peer, String reason) {}
}
