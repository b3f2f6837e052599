// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.List;

/**
 * Consensus has halted because a third or more of the weight is proven Byzantine. Nothing more is decided, and
 * processing or building an event returns the same evidence. Operators must choose new validators.
 *
 * @param cheaters validators with known forks, in canonical order; they need not exceed the tolerated weight
 * @param toleratedWeight the highest weight of cheaters under which consensus is safe
 * @param blocks the blocks that the same event decided before the halt; empty in later results
 */
public record Halted(Proof proof, List<Long> cheaters, int cheatersWeight, int toleratedWeight, List<Block> blocks)
        implements Processed, Built {
    public Halted {
        cheaters = List.copyOf(cheaters);
        blocks = List.copyOf(blocks);
    }

    Halted withoutBlocks() {
        return new Halted(proof, cheaters, cheatersWeight, toleratedWeight, List.of());
    }

    public enum Proof {
        /** The validators that forked exceed the tolerated weight. */
        FORKS,
        /** Votes name two different roots of one validator in one frame. */
        TWO_CANDIDATES,
        /** A voter counts the same validator twice. */
        DOUBLE_VOTE,
        /** A voter's forkless causes lack a quorum. */
        NO_QUORUM,
        /** Every validator of a frame was voted down. */
        NO_ATROPOS
    }
}
