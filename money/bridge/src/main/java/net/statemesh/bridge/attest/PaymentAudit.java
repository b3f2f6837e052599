// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.attest;

import java.util.Optional;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.payments.evm.Chain;

/**
 * Checks that the source has sent each transfer that the target pays or delays. Totals do not show a redirected or a
 * delayed forgery.
 */
final class PaymentAudit {
    /** A provider's log index can lag behind its blocks, so the newest blocks are read again. */
    private static final long REREAD_BLOCKS = 32;

    private final Direction direction;
    private final Gateway source;
    private final Gateway target;
    private final long maxLogBlocks;
    private long auditedBlock = -1;

    /** The first check looks back {@code maxLogBlocks} blocks of the target chain, which covers a restart. */
    PaymentAudit(Bridge bridge, Direction direction, long maxLogBlocks) {
        this.direction = direction;
        this.maxLogBlocks = maxLogBlocks;
        source = bridge.source(direction);
        target = bridge.target(direction);
    }

    /** Describes a forgery, until the policy under which it was signed is replaced. */
    Optional<String> forgery() {
        long finalized = target.chain().finalized().block().number();
        long head = target.chain().block().number();
        // A reorganization can put other payments into the blocks that are not final.
        long stable = Math.min(finalized, head - REREAD_BLOCKS);
        auditedBlock = Math.max(
                auditedBlock < 0 ? head - maxLogBlocks : auditedBlock,
                target.contract().view("configuredBlock").asLong());
        for (long from = auditedBlock + 1; from <= head; from += maxLogBlocks) {
            long to = Math.min(head, from + maxLogBlocks - 1);
            for (Gateway.Accepted accepted : target.accepted(from, to)) {
                if (!source.hasSent(accepted)) {
                    return confirmed(accepted);
                }
            }
            auditedBlock = Math.max(auditedBlock, Math.min(to, stable));
        }
        return Optional.empty();
    }

    private Optional<String> confirmed(Gateway.Accepted suspect) {
        Chain.Block head = source.chain().block();
        long acceptedAt = target.chain().atBlock(suspect.block()).block().timeSeconds();
        if (!Watcher.hasPassed(head, acceptedAt)
                || source.atBlock(head.number()).hasSent(suspect)) {
            return Optional.empty();
        }
        return Optional.of("Chain " + target.end().chainId() + " accepted a forged " + direction.word()
                + " in the transaction " + suspect.transaction() + ".");
    }
}
