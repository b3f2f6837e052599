// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import net.statemesh.contracts.PlainElections.Miner;
import net.statemesh.evm.type.Word;
import net.statemesh.simulator.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract and {@link PlainElections} live through the same random histories. */
@Tag("property")
@Tag("slow")
class TowerHistoriesTest {
    /** Ten thousand take minutes. */
    private static final int HISTORIES = Integer.getInteger("statemesh.histories", Seeds.count(200));

    private static final int OPERATORS = 5;
    private static final int EPOCHS = 4;

    @Test
    void contractAndPlainCalculationAgree() {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int seed = 0; seed < HISTORIES; seed++) {
            new History(seed, outcomes).run();
        }

        assertThat(outcomes)
                .containsOnlyKeys(
                        "NONE", "elected", "CANDIDATE", "TOO_FEW_PROOFS", "BALANCE_TOO_LOW", "JAILED", "released");
        assertThat(outcomes.values()).as("%s", outcomes).allMatch(count -> count > HISTORIES / 20);
    }

    private static final class History {
        private final int seed;
        private final Map<String, Integer> outcomes;
        private final SplittableRandom random;
        private final TowerWorld world;
        private final PlainElections plain;

        History(int seed, Map<String, Integer> outcomes) {
            this.seed = seed;
            this.outcomes = outcomes;
            random = new SplittableRandom(seed);
            TowerRules rules = new TowerRules(
                    30,
                    random.nextInt(3),
                    random.nextInt(1, 4),
                    2_500 * random.nextInt(4),
                    2_500 * random.nextInt(1, 4),
                    random.nextInt(1, 3),
                    random.nextInt(1, 4),
                    1_000,
                    1,
                    Word.of(TowerWorld.MIN_BALANCE),
                    Word.of(TowerWorld.REWARD));
            world = new TowerWorld(rules).believingAllProofs();
            world.network.randomness = Word.of(seed);
            plain = new PlainElections(rules);
        }

        void run() {
            for (int epoch = 0; epoch < EPOCHS; epoch++) {
                double[] diligence = random.doubles(OPERATORS + 1, 0, 1.6).toArray();
                for (int slots = random.nextInt(7); slots > 0; slots--) {
                    comeAndGo();
                    slot(diligence);
                }
                endEpoch(diligence);
            }
        }

        private void comeAndGo() {
            for (int number = 1; number <= OPERATORS; number++) {
                if (!plain.miners.containsKey(number)) {
                    if (random.nextBoolean()) {
                        String zone = random.nextInt(5) == 0 ? "us-1" : TowerWorld.ZONE;
                        world.registerIn(zone, number);
                        plain.miners.put(number, new Miner(number, ++plain.registrations, zone, plain.slot));
                    }
                } else if (random.nextInt(40) == 0) {
                    assertThat(world.send(number, TowerCalls.deregister())).isEmpty();
                    plain.miners.remove(number);
                }
            }
        }

        private void slot(double[] diligence) {
            world.slots(1);
            plain.slot++;
            for (Miner miner : plain.miners.values()) {
                for (double zeal = diligence[miner.number]; random.nextDouble() < zeal; zeal /= 8) {
                    assertThat(world.prove(miner.number))
                            .as("seed %d", seed)
                            .isEqualTo(plain.prove(miner) ? "" : "SlotUsed");
                }
            }
        }

        /** The contract takes its time, and life goes on meanwhile. */
        private void endEpoch(double[] diligence) {
            List<Miner> jailed = plain.miners.values().stream()
                    .filter(miner -> miner.judgement.sentenceEpochs() > 0)
                    .toList();
            for (Miner miner : plain.miners.values()) {
                miner.isPoor = random.nextInt(10) == 0;
                world.setBalance(miner.number, miner.isPoor ? 0 : TowerWorld.MIN_BALANCE);
            }
            plain.endEpoch(world.network.randomness);
            world.seal();
            while (world.judge(random.nextLong(45_000, 400_000))) {
                slot(diligence);
            }
            for (Miner miner : plain.miners.values()) {
                Tower tower = world.tower(miner.number);
                assertThat(tuple(
                                tower.judgement(),
                                tower.height(),
                                world.views.electionOf(miner.zone).hasElected(tower)))
                        .as("seed %d, epoch %d, operator %d", seed, world.epoch, miner.number)
                        .isEqualTo(tuple(miner.judgement, (long) miner.proven.size(), plain.isElected(miner)));
                boolean isReleased = jailed.contains(miner) && miner.judgement.sentenceEpochs() == 0;
                outcomes.merge(
                        isReleased
                                ? "released"
                                : plain.isElected(miner)
                                        ? "elected"
                                        : miner.judgement.verdict().name(),
                        1,
                        Integer::sum);
            }
        }
    }
}
