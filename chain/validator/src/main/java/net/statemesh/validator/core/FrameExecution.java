// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.StakingCalls.Performance;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Block;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.Reading;
import net.statemesh.validator.event.SignedEvent;

/**
 * Turns decided frames into blocks.
 *
 * <p>A frame yields one block for an unfinished tower judgement, and as many as its transactions need. It then yields
 * the sealing block if the epoch is over, or an empty block if one is due. Everything follows from the frame and the
 * stored {@link Progress}, so a node that crashes between two blocks resumes with the same result.
 *
 * <p>It runs on the core thread. After a restart, the caller skips the frames before {@link Progress#frame} and repeats
 * that one.
 */
final class FrameExecution {
    private static final Address STAKING = SystemContracts.STAKING.address();
    private static final BigInteger MILLIS = BigInteger.valueOf(1000);

    private final Reading store;
    private final Ledger ledger;
    private final Network network;
    private final ChainRules rules;
    private final TowerDuties towers;
    private final BlockWriter blocks;

    FrameExecution(Reading store, Ledger ledger, Engine engine, Network network, BlockListener listener) {
        this.store = store;
        this.ledger = ledger;
        this.network = network;
        rules = network.rules();
        towers = new TowerDuties(ledger, engine, network);
        blocks = new BlockWriter(ledger, rules, towers, ChainRecords.progress(store), listener);
    }

    Progress progress() {
        return blocks.progress();
    }

    /** Executes a frame, and returns the next epoch if it seals this one. */
    Optional<EpochRecord> execute(
            Block frame, List<SignedEvent> confirmed, EpochRecord epoch, Activity activity, UpgradeVote vote) {
        long nowMillis = activity.medianMillis();
        BlockWriter.Origin origin = new BlockWriter.Origin(frame.number(), frame.atropos(), nowMillis, null);
        List<SignedTransaction> transactions = TransactionOrder.of(confirmed);
        if (frame.number() != progress().frame() && towers.isJudging()) {
            blocks.append(origin, towers::judgement, List.of(), 0);
        }
        int taken = frame.number() == progress().frame() ? progress().taken() : 0;
        boolean hasBlock = taken > 0;
        while (taken < transactions.size()) {
            ExecutedBlock block =
                    blocks.append(origin, _ -> Content.NONE, transactions.subList(taken, transactions.size()), taken);
            taken += block.taken();
            hasBlock |= BlockWriter.hasSignedTransactions(block);
        }
        if (isSealDue(frame, nowMillis, epoch)) {
            return Optional.of(blocks.seal(
                    origin,
                    epoch,
                    sealCall(frame, epoch, activity),
                    next -> vote.passes(frame.atropos(), next) ? next.upgraded() : next));
        }
        if (!hasBlock && nowMillis - progress().blockMillis() >= rules.emptyBlockMillis()) {
            blocks.append(origin, _ -> Content.NONE, List.of(), taken);
        }
        return recover(epoch);
    }

    private boolean isSealDue(Block frame, long nowMillis, EpochRecord epoch) {
        return nowMillis - epoch.startMillis() >= rules.epochMillis()
                || progress().epochGas() >= rules.epochGas()
                || progress().isSealRequested()
                || !frame.cheaters().isEmpty();
    }

    private SystemCall sealCall(Block frame, EpochRecord epoch, Activity activity) {
        BigInteger millis = BigInteger.valueOf(activity.rewardedMillis());
        return new SystemCall(
                STAKING,
                Word.of(rules.rewardPerSecond().toBigInteger().multiply(millis).divide(MILLIS)),
                StakingCalls.sealEpoch(epoch.number(), activity.frames(), activity.performances(frame.cheaters())));
    }

    /** Appends the first block of an epoch that follows an upgrade or a recovery, unless the ledger has it already. */
    void open(EpochRecord epoch) {
        if (ledger.head().number() != epoch.anchorBlock()) {
            return;
        }
        int version = epoch.protocolVersion();
        EpochRecord before = ChainRecords.epoch(store, epoch.number() - 1L);
        int previous = epoch.number() == 1
                ? Protocol.V1
                : Objects.requireNonNullElse(before, epoch).protocolVersion();
        boolean isUpgrade = version > previous;
        List<SystemCall> removals = network.recoveries().stream()
                .filter(each -> each.block() + 1 == epoch.anchorBlock() && !each.conflictsWith(store))
                .map(each -> new SystemCall(STAKING, Word.ZERO, StakingCalls.deactivate(each.removed())))
                .toList();
        if (isUpgrade || !removals.isEmpty()) {
            Content migration = isUpgrade ? Protocol.migrationFrom(previous, network) : Content.NONE;
            blocks.append(
                    blocks.implied(epoch, isUpgrade ? Protocol.upgradeTo(version, network) : null),
                    _ -> migration.then(new Content(removals, List.of())),
                    List.of(),
                    0);
        }
    }

    /** Seals the epoch and returns the next one, if a recovery in the network file names the newest block. */
    Optional<EpochRecord> recover(EpochRecord epoch) {
        return network.recoveries().stream()
                .filter(each -> each.follows(ledger.head())
                        && !each.remaining(epoch.validators()).isEmpty())
                .findFirst()
                .map(recovery -> sealWithoutQuorum(epoch, recovery));
    }

    /** Nodes may have seen different events after the last block, so nothing here depends on events, and the epoch mints nothing. */
    private EpochRecord sealWithoutQuorum(EpochRecord epoch, Recovery recovery) {
        List<ElectedValidator> remaining = recovery.remaining(epoch.validators());
        List<Performance> performances = remaining.stream()
                .map(each -> new Performance(each.id(), 1, false))
                .toList();
        SystemCall call = new SystemCall(STAKING, Word.ZERO, StakingCalls.sealEpoch(epoch.number(), 1, performances));
        return blocks.seal(blocks.implied(epoch, null), epoch, call, next -> {
            List<ElectedValidator> elected = recovery.remaining(next.validators());
            // Version 1 of the staking contract would elect the removed validators again.
            return next.with(elected.isEmpty() ? remaining : elected, Math.max(Protocol.V2, next.protocolVersion()));
        });
    }
}
