// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Block;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.execution.BlockPlan;
import net.statemesh.ledger.execution.CallOutcome;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.Writes;
import net.statemesh.validator.event.SignedEvent;

/**
 * Turns decisions of the consensus into blocks: one for a judgement of towers that is under way, as many as the transactions need, one without any
 * when there was none for long, and one more that ends the epoch when that is due. All of it follows from the decision and from what the last block
 * wrote, so that a node that died in between goes on as if it had not.
 */
final class FrameExecution {
    private static final Address STAKING = SystemContracts.STAKING.address();
    private static final BigInteger MILLIS = BigInteger.valueOf(1000);

    private final Ledger ledger;
    private final ChainRules rules;
    private final TowerDuties towers;
    private final BlockListener listener;
    private Progress progress;

    FrameExecution(Ledger ledger, ChainRules rules, TowerDuties towers, Progress progress, BlockListener listener) {
        this.ledger = ledger;
        this.rules = rules;
        this.towers = towers;
        this.progress = progress;
        this.listener = listener;
    }

    Progress progress() {
        return progress;
    }

    /** The next epoch, if this decision ends the running one. */
    Optional<EpochRecord> execute(Block frame, List<SignedEvent> confirmed, EpochRecord epoch, Activity activity) {
        long nowMillis = activity.medianMillis();
        List<SignedTransaction> transactions = TransactionOrder.of(confirmed);
        if (frame.number() != progress.frame() && towers.isJudging()) {
            append(frame, nowMillis, towers::judgement, List.of(), 0, (b, w) -> {});
        }
        int taken = frame.number() == progress.frame() ? progress.taken() : 0;
        boolean hasBlock = taken > 0;
        while (taken < transactions.size()) {
            ExecutedBlock block = append(
                    frame,
                    nowMillis,
                    _ -> Content.NONE,
                    transactions.subList(taken, transactions.size()),
                    taken,
                    (b, w) -> {});
            taken += block.taken();
            hasBlock |= !block.transactions().isEmpty();
        }
        if (isSealDue(frame, nowMillis, epoch)) {
            return Optional.of(seal(frame, nowMillis, epoch, activity, taken));
        }
        if (!hasBlock && nowMillis - progress.blockMillis() >= rules.emptyBlockMillis()) {
            append(frame, nowMillis, _ -> Content.NONE, List.of(), taken, (b, w) -> {});
        }
        return Optional.empty();
    }

    private boolean isSealDue(Block frame, long nowMillis, EpochRecord epoch) {
        return nowMillis - epoch.startMillis() >= rules.epochMillis()
                || progress.epochGas() >= rules.epochGas()
                || progress.isSealRequested()
                || !frame.cheaters().isEmpty();
    }

    private EpochRecord seal(Block frame, long nowMillis, EpochRecord epoch, Activity activity, int taken) {
        BigInteger millis = BigInteger.valueOf(Math.max(0, nowMillis - epoch.startMillis()));
        Word reward =
                Word.of(rules.rewardPerSecond().toBigInteger().multiply(millis).divide(MILLIS));
        Content staking = Content.of(
                new SystemCall(
                        STAKING,
                        reward,
                        StakingCalls.sealEpoch(
                                epoch.number(), activity.frames(), activity.performances(frame.cheaters()))),
                new SystemCall(STAKING, Word.ZERO, StakingCalls.electedValidators()));
        EpochRecord[] next = new EpochRecord[1];
        Function<Word, Content> own = baseFee -> staking.then(towers.seal(epoch.number(), baseFee));
        append(frame, nowMillis, own, List.of(), taken, (block, writes) -> {
            Progress start = new Progress(frame.number(), 0, progress.blockMillis(), progress.excessGas(), 0, false);
            next[0] = new EpochRecord(
                    epoch.number() + 1,
                    progress.blockMillis(),
                    block.hash(),
                    block.header().number(),
                    start,
                    elected(block.calls().get(1), epoch.validators()));
            ChainRecords.begin(next[0], writes);
            progress = start;
        });
        return next[0];
    }

    private static List<ElectedValidator> elected(CallOutcome outcome, List<ElectedValidator> before) {
        return outcome.halt().isPresent() ? before : StakingCalls.decodeElectedValidators(outcome.output());
    }

    /** {@code own}: what the chain itself puts into a block of that base fee; {@code transactions} are those of the decision. */
    private ExecutedBlock append(
            Block frame,
            long nowMillis,
            Function<Word, Content> own,
            List<SignedTransaction> transactions,
            int takenBefore,
            BiConsumer<ExecutedBlock, Writes> also) {
        long blockMillis = Math.max(nowMillis, progress.blockMillis() + 1);
        long excessGas = BaseFee.excessAfter(rules, progress.excessGas(), blockMillis - progress.blockMillis());
        byte[] atropos = frame.atropos().bytes();
        Word baseFee = BaseFee.of(rules, excessGas);
        Content chains = own.apply(baseFee).then(towers.slot(blockMillis / 1000));
        Content all = chains.then(new Content(List.of(), transactions));
        BlockPlan plan = new BlockPlan(
                blockMillis / 1000,
                STAKING,
                rules.blockGasLimit(),
                baseFee,
                randomness(atropos),
                Bytes.wrap(atropos),
                all.calls(),
                all.transactions());
        // where nothing of what there was can be part of a block, there is none
        Predicate<ExecutedBlock> isWanted =
                block -> transactions.isEmpty() || !block.transactions().isEmpty();
        ExecutedBlock executed = ledger.append(plan, isWanted, (block, writes) -> {
            long gas = block.header().gasUsed();
            progress = new Progress(
                    frame.number(),
                    takenBefore + block.taken() - chains.transactions().size(),
                    blockMillis,
                    excessGas + gas,
                    progress.epochGas() + gas,
                    progress.isSealRequested() || asksForSeal(block.receipts()));
            ChainRecords.write(progress, writes);
            also.accept(block, writes);
        });
        listener.skipped(executed.skipped());
        if (isWanted.test(executed)) {
            listener.appended(executed);
        }
        return executed;
    }

    /** Follows from the decision and the block before, so that nobody chooses it alone. */
    private Word randomness(byte[] atropos) {
        byte[] both = java.util.Arrays.copyOf(ledger.head().prevRandao().toBytes(), Word.BYTES + atropos.length);
        System.arraycopy(atropos, 0, both, Word.BYTES, atropos.length);
        return Keccak256.hash(both);
    }

    private static boolean asksForSeal(List<Receipt> receipts) {
        for (Receipt receipt : receipts) {
            for (Log log : receipt.logs()) {
                if (log.address().equals(STAKING)
                        && !log.topics().isEmpty()
                        && log.topics().getFirst().equals(StakingCalls.EPOCH_SEAL_REQUESTED)) {
                    return true;
                }
            }
        }
        return false;
    }
}
