// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Reason;

/**
 * What the chain has decided about a node. That says nothing of its {@link NodeLife} or its {@link NodeUse}.
 *
 * @param height of its Time Tower at the election
 * @param why for people, with the numbers that decided it
 */
public record Seat(State state, long height, String why) {
    /** Of every node, in a zone that follows no chain or has had no election yet. */
    public static final Seat WITHOUT_ELECTIONS = new Seat(State.NO_ELECTIONS, 0, "the zone uses all its nodes");

    /** Each is a reason of the node's condition {@code Elected}. */
    public enum State {
        NO_ELECTIONS(Reason.NO_ELECTIONS, "without elections"),
        ELECTED(Reason.NODE_ELECTED, "elected"),
        /** No new replicas come; those that run there stay. */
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

        /** What the node is, as in "node-1 is …". */
        public String words() {
            return words;
        }

        /** Whether new replicas may come. */
        public boolean takesWork() {
            return this == NO_ELECTIONS || this == ELECTED;
        }

        /** Whether its replicas move away. */
        public boolean isExpelled() {
            return this == JAILED || this == NO_TOWER;
        }
    }
}
