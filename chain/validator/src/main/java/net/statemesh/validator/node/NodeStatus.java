// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import net.statemesh.validator.core.ChainCore;
import net.statemesh.validator.core.Condition;
import net.statemesh.validator.core.EpochRecord;
import net.statemesh.validator.core.Message;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the core's status.
 *
 * @param highestBlock the highest block that any peer reports
 * @param isBehind see {@link ChainCore#isBehind}
 * @param trouble what keeps the node from working; null if it is healthy
 * @param disagreement why the last rejected event was rejected; null if there was none
 * @param refusedEvents the number of rejected events since the start
 */
public record NodeStatus(
        EpochRecord epoch,
        long highestBlock,
        boolean isBehind,
        @Nullable String trouble,
        @Nullable String disagreement,
        long refusedEvents,
        Condition condition) {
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
