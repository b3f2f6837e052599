// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Reason;

/**
 * A node's status in the blockchain's election of the zone's nodes. It is independent of {@link NodeLife} and
 * {@link NodeUse}.
 *
 * @param height the number of proofs in the node's Time Tower, its record of uptime, at the election
 * @param why a human-readable explanation with the deciding numbers
 */
public record Seat(State state, long height, String why) {
    /** The status of every node in a zone that has no chain or no election yet. */
    public static final Seat WITHOUT_ELECTIONS = new Seat(State.NO_ELECTIONS, 0, "the zone uses all its nodes");

    /** Each state corresponds to a reason of the node condition {@code Elected}. */
    public enum State {
        NO_ELECTIONS(Reason.NO_ELECTIONS, "without elections"),
        ELECTED(Reason.NODE_ELECTED, "elected"),
        /** The node accepts no new replicas, and running ones stay. */
        NOT_ELECTED(Reason.NODE_NOT_ELECTED, "not elected"),
        JAILED(Reason.NODE_JAILED, "jailed"),
        NO_TOWER(Reason.NO_TOWER, "without a tower");

        private final String reason;
        private final String words;

        State(String reason, String words) {
            this.reason = reason;
            this.words = words;
        }

        public static Optional<State> ofReason(String reason) {
            return Stream.of(values())
                    .filter(state -> state.reason.equals(reason))
                    .findFirst();
        }

        public String reason() {
            return reason;
        }

        /** Returns the text that completes "node-1 is …". */
        public String words() {
            return words;
        }

        /** Whether the node accepts new replicas. */
        public boolean takesWork() {
            return this == NO_ELECTIONS || this == ELECTED;
        }

        /** Whether its replicas are moved away. */
        public boolean isExpelled() {
            return this == JAILED || this == NO_TOWER;
        }
    }
}
