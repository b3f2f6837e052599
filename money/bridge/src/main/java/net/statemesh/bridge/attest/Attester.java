// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.attest;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.attest.TransferStore.Progress;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.contracts.Signatures;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;

/**
 * Signs the transfers of one direction that all of its sources report as finalized. A failing source blocks new
 * transfers. Conflicting reports halt all signing, even across restarts. One thread calls {@link #catchUp}.
 */
public final class Attester {
    /** Progress without a transfer is saved only this often. */
    private static final long CHECKPOINT_BLOCKS = 1_000;

    /** Healthy Ethereum nodes can differ by an epoch, which is 6.4 minutes. */
    static final Duration MAX_LAG = Duration.ofMinutes(15);

    private final Route route;
    private final Direction direction;
    private final List<Gateway> sources;
    private final TransferStore store;
    private final SigningKey key;
    private final long maxLogBlocks;
    private Progress progress;
    private long scannedBlock;
    private long logBlocks;

    public Attester(
            Route route,
            Direction direction,
            List<Chain> sources,
            TransferStore store,
            SigningKey key,
            long maxLogBlocks) {
        this.route = route;
        this.direction = direction;
        this.sources = sources.stream()
                .map(chain -> Gateway.of(route, route.source(direction), chain))
                .toList();
        this.store = store;
        this.key = key;
        this.maxLogBlocks = maxLogBlocks;
        progress = store.progress();
        scannedBlock = progress.block();
        logBlocks = maxLogBlocks;
    }

    /** Any thread may call this. Signatures are deterministic, so they are not stored. */
    public Optional<Attestation> attestation(long id) {
        requireRunning();
        if (id >= store.progress().count()) {
            return Optional.empty();
        }
        Transfer transfer = store.get(id);
        return Optional.of(new Attestation(transfer, Signatures.ofDigest(key, route.digest(direction, transfer))));
    }

    /** Verifies and stores all transfers through the lowest finalized block of the sources. */
    public void catchUp() {
        requireRunning();
        List<Chain.Block> heads = sources.stream()
                .map(source -> source.chain().finalized().block())
                .sorted(Comparator.comparingLong(Chain.Block::number))
                .toList();
        advanceTo(heads.getFirst().number());
        if (heads.getLast().timeSeconds() - heads.getFirst().timeSeconds() > MAX_LAG.toSeconds()) {
            throw waiting("a source is still at the finalized block "
                    + heads.getFirst().number() + ", more than " + MAX_LAG.toMinutes() + " minutes behind another");
        }
    }

    private void advanceTo(long head) {
        if (head < progress.block()) {
            throw waiting("a source's finalized block fell from " + progress.block() + " to " + head);
        }
        if (head == progress.block()) {
            return;
        }
        sources.forEach(source -> source.chain().require(source.end().chainId()));
        if (progress.block() > 0 && !hashOf(progress.block()).equals(progress.blockHash())) {
            throw halt("the finalized block " + progress.block() + " was replaced");
        }
        Word hash = hashOf(head);
        long count = agreed(
                "the number of transfers in block " + head,
                source -> source.atBlock(head).sentCount());
        if (count < progress.count()) {
            throw waiting("its sources report fewer transfers in block " + head + " than it has stored");
        }
        boolean hasNew = count > progress.count();
        if (hasNew) {
            requireSound(head);
            scan(head, count);
        }
        progress = new Progress(progress.count(), head, hash);
        scannedBlock = head;
        if (hasNew || head - store.progress().block() >= CHECKPOINT_BLOCKS) {
            store.append(List.of(), progress);
        }
    }

    private void requireSound(long head) {
        for (Gateway source : sources) {
            Gateway.Status status = source.atBlock(head).status();
            if (!status.remote().equals(route.target(direction).gateway())) {
                throw waiting("the source contract belongs to another route");
            }
            if (!status.backed()) {
                throw waiting("the token's balances do not back the transfers in block " + head);
            }
        }
    }

    /** IDs are consecutive and the contract counts them, so a provider cannot drop a log unnoticed. */
    private void scan(long head, long count) {
        if (scannedBlock == 0) {
            scannedBlock = agreed(
                            "the first block",
                            source -> source.atBlock(head)
                                    .contract()
                                    .view("connectedBlock")
                                    .asLong())
                    - 1;
        }
        while (progress.count() < count) {
            if (scannedBlock >= head) {
                throw missingLogs();
            }
            long to = Math.min(head, scannedBlock + logBlocks);
            List<Transfer> found = logs(scannedBlock + 1, to);
            if (!found.isEmpty()) {
                Progress next = new Progress(progress.count() + found.size(), progress.block(), progress.blockHash());
                if (next.count() > count) {
                    throw halt("the logs have more transfers than the contract has sent");
                }
                store.append(found, next);
                progress = next;
            }
            scannedBlock = to;
        }
        logBlocks = Math.min(maxLogBlocks, 2 * logBlocks);
    }

    private List<Transfer> logs(long from, long to) {
        List<List<Transfer>> reports;
        try {
            reports = sources.stream()
                    .map(source -> source.sent(from, to).stream()
                            .filter(transfer -> transfer.id() >= progress.count())
                            .distinct()
                            .sorted(Comparator.comparingLong(Transfer::id))
                            .toList())
                    .toList();
        } catch (StateMeshException e) {
            // Providers word their range limits in many ways, so every failure narrows the range.
            logBlocks = Math.max(1, (to - from + 1) / 2);
            throw e;
        }
        List<Long> expected = LongStream.range(0, reports.getFirst().size())
                .mapToObj(i -> progress.count() + i)
                .toList();
        if (!reports.stream()
                .allMatch(report -> report.stream().map(Transfer::id).toList().equals(expected))) {
            throw missingLogs();
        }
        return agreed("the transfers in blocks " + from + " to " + to, reports);
    }

    private Word hashOf(long block) {
        return agreed(
                "block " + block,
                source -> source.chain().atBlock(block).block().hash());
    }

    private <T> T agreed(String subject, Function<Gateway, T> query) {
        return agreed(subject, sources.stream().map(query).toList());
    }

    private <T> T agreed(String subject, List<T> reports) {
        if (Set.copyOf(reports).size() > 1) {
            throw halt("its sources disagree about " + subject);
        }
        return reports.getFirst();
    }

    private void requireRunning() {
        Optional<String> reason = store.haltReason();
        if (reason.isPresent()) {
            throw halted(reason.get());
        }
    }

    /** A provider's log index can lag behind its blocks, so this is retried. */
    private StateMeshException missingLogs() {
        scannedBlock = progress.block();
        return waiting("a source omits logs from " + new TransferId(direction, progress.count()) + " on");
    }

    private StateMeshException halt(String reason) {
        store.halt(reason);
        return halted(reason);
    }

    private StateMeshException halted(String reason) {
        return PaymentErrors.error(
                BridgeErrors.STOPPED,
                "The attester has halted " + direction.word() + "s, because " + reason + ".",
                "find the faulty source, and then delete " + direction.word() + "/halted in the attester's folder");
    }

    private StateMeshException waiting(String reason) {
        return PaymentErrors.error(
                BridgeErrors.STOPPED, "The attester signs no new " + direction.word() + "s, because " + reason + ".");
    }
}
