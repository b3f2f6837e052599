// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.store.InMemoryStore;
import org.junit.jupiter.api.Test;

/** Anybody can connect to a validator and say that the chain is further, as in ProvableHQ/snarkOS#3240. */
class BoastingPeerTest {
    private static final long START = TestChain.START_MILLIS;
    private static final long STEP_MILLIS = 10;
    private static final long STRANGER = 9;
    private static final Message.Standing BOAST = new Message.Standing(1_000_000, 1, 1_000_000, Word.ZERO);
    private static final Message.Standing MODEST = new Message.Standing(1, 0, 0, Word.ZERO);

    private final List<Message> sent = new ArrayList<>();
    private final ChainCore core;
    private long now = START;

    BoastingPeerTest() throws Exception {
        core = new TestChain(1).core(new InMemoryStore(), 0, (peer, message) -> sent.add(message), START);
        core.joined(STRANGER);
    }

    /** Answers how many blocks there were meanwhile. */
    private long run(long millis, LongPredicate boastsAt) {
        long before = core.ledger().head().number();
        for (long end = now + millis; now < end; now += STEP_MILLIS) {
            core.receive(STRANGER, boastsAt.test(now) ? BOAST : MODEST, now);
            core.tick(now);
            if (sent.stream().anyMatch(Message.StreamRequest.class::isInstance)) {
                core.receive(STRANGER, new Message.StreamPart(core.epoch().number(), List.of(), true), now);
            }
            sent.clear();
        }
        return core.ledger().head().number() - before;
    }

    @Test
    void validatorBelievesItForSecondsAndThenGoesOn() {
        assertThat(run(SyncClaimTrust.CREDIT_MILLIS - 100, _ -> true)).isZero();
        assertThat(core.isBehind()).isTrue();
        assertThat(run(40_000, _ -> true)).isGreaterThanOrEqualTo(9);
        assertThat(core.isBehind()).isFalse();
        assertThat(core.trouble()).isNull();
    }

    @Test
    void takingItBackNowAndThenGainsNothing() {
        run(SyncClaimTrust.CREDIT_MILLIS, _ -> true);
        assertThat(run(40_000, at -> at % 5_000 != 0)).isGreaterThanOrEqualTo(9);
    }

    /** What was under way when they fell silent becomes a block that is as old as the silence was long. */
    @Test
    void ownSilenceOfFourValidatorsDoesNotBearItOut() throws Exception {
        TestChain chain = new TestChain(4);
        List<ChainCore> cores = new ArrayList<>();
        Deque<Runnable> wire = new ArrayDeque<>();
        for (int i = 0; i < 4; i++) {
            long self = i;
            cores.add(chain.core(
                    new InMemoryStore(),
                    i,
                    (peer, message) -> {
                        if (peer != STRANGER) {
                            wire.add(() -> cores.get((int) peer).receive(self, message, now));
                        }
                    },
                    START));
            LongStream.range(0, 4).filter(peer -> peer != self).forEach(cores.getLast()::joined);
        }
        long boastMillis = START + 5_000;
        int payments = 0;
        for (; now < boastMillis + SyncClaimTrust.CREDIT_MILLIS + 5_000; now += STEP_MILLIS) {
            if (now == boastMillis) {
                cores.forEach(each -> each.receive(STRANGER, BOAST, now));
            }
            if (now % 100 == 0) {
                cores.getFirst().submit(TestChain.payment(payments++, 1), now);
            }
            cores.forEach(each -> each.tick(now));
            for (int round = wire.size(); round > 0; round--) {
                wire.remove().run();
            }
        }
        int paid = chain.blocks.stream()
                        .mapToInt(block -> block.transactions().size())
                        .sum()
                / 4;
        assertThat(paid).isGreaterThan(payments - 10);
    }

    @Test
    void oldBlocksBearItOutHoweverLongTheyTake() {
        SyncClaimTrust belief = new SyncClaimTrust(0, START);
        for (long at = START; at < START + 10 * SyncClaimTrust.CREDIT_MILLIS; at += STEP_MILLIS) {
            belief.look(true, (at - START) / 5_000, at);
            assertThat(belief.holds()).isTrue();
        }
    }

    @Test
    void nodeWhoseNewestBlockIsOldStaysBehind() {
        SyncClaimTrust belief = new SyncClaimTrust(0, START);
        for (long at = START; at <= START + SyncClaimTrust.CREDIT_MILLIS; at += STEP_MILLIS) {
            belief.look(true, 0, at);
        }
        assertThat(belief.holds()).isFalse();
        assertThat(belief.isRefuted(4_000)).isFalse();
    }
}
