// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

/**
 * A tower's status after its zone's latest election.
 *
 * @param why an explanation with the deciding numbers
 */
public record Standing(State state, String why) {
    public enum State {
        ELECTED,
        NEW,
        OUTRANKED,
        TOO_FEW_PROOFS,
        BALANCE_TOO_LOW,
        JAILED
    }
}
