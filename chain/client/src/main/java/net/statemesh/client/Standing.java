// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

/**
 * Where a tower stands after its zone's latest election.
 *
 * @param why with the numbers that decided it
 */
public record Standing(State state, String why) {
    /** One word for it. */
    public enum State {
        ELECTED,
        NEW,
        OUTRANKED,
        TOO_FEW_PROOFS,
        BALANCE_TOO_LOW,
        JAILED
    }
}
