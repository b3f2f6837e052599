// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import net.statemesh.validator.core.ChainCore;
import net.statemesh.validator.core.Condition;
import net.statemesh.validator.core.EpochRecord;
import net.statemesh.validator.core.Message;
import org.jspecify.annotations.Nullable;

/**
 * How a node is.
 *
 * @param highestBlock of all that peers say they have
 * @param isBehind whether peers have gone further
 * @param trouble what keeps it from its work; null as long as all is well
 * @param disagreement the latest event that it has refused, and why; null if there was none
 * @param refusedEvents how many there were since the start
 */
public record NodeStatus(
        EpochRecord epoch,
        long highestBlock,
        boolean isBehind,
        @Nullable String trouble,
        @Nullable String disagreement,
        long refusedEvents,
        Condition condition) {
    /** The status of a node in a normal condition. */
    public NodeStatus(
            EpochRecord epoch,
            long highestBlock,
            boolean isBehind,
            @Nullable String trouble,
            @Nullable String disagreement,
            long refusedEvents) {
        this(epoch, highestBlock, isBehind, trouble, disagreement, refusedEvents, Condition.NORMAL);
    }

    static NodeStatus of(ChainCore core) {
        long highest = core.peers().values().stream()
                .mapToLong(Message.Standing::block)
                .max()
                .orElse(0);
        return new NodeStatus(
                core.epoch(),
                highest,
                core.isBehind(),
                core.trouble(),
                core.disagreement(),
                core.refusedEvents(),
                core.condition());
    }
}
