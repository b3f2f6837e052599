// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;
import net.statemesh.client.Standing;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Election;
import net.statemesh.contracts.ElectionOdds;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerClock;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates the elections after a pause of the last tower. TowerLotteryTest compares the simulated draw with the contract. */
class ExcusedDrawTest {
    private static final int SENTENCE_EPOCHS = 6;
    private static final int EPOCHS = 24;
    private static final int RUNS = 2_000;

    private final SplittableRandom random = new SplittableRandom(70);

    @ParameterizedTest
    @CsvSource({"10, 12, 1000", "10, 20, 1000", "10, 20, 200", "10, 20, 3000", "1, 3, 1000"})
    void pauseNeitherCostsNorGainsEpochsInTheNodeSet(int places, int candidates, long height) {
        double paused = 0;
        double running = 0;
        for (int run = 0; run < RUNS; run++) {
            paused += electedEpochs(places, candidates, height, SENTENCE_EPOCHS);
            running += electedEpochs(places, candidates, height, 0);
        }
        assertThat(paused / RUNS).isCloseTo(running / RUNS, within(0.5));
    }

    private int electedEpochs(int places, int candidates, long height, int sentence) {
        TowerRules rules =
                new TowerRules(600, 1, 12, 5_000, 5_000, SENTENCE_EPOCHS, places, 1_008, 1, Word.ONE, Word.ONE);
        int last = candidates - 1;
        long[] heights = IntStream.range(0, candidates)
                .mapToLong(i -> i == last ? height : 1_000)
                .toArray();
        long[] electedAt = IntStream.range(0, candidates)
                .mapToLong(i -> i >= candidates - places ? 1 : 0)
                .toArray();
        NodeSet stored = nodeSet(1, true);
        int elected = 0;
        for (int epoch = 2; epoch < 2 + EPOCHS; epoch++) {
            int free = epoch < 2 + sentence ? last : candidates;
            List<ElectionOdds.Candidate> entries = new ArrayList<>();
            for (int i = 0; i < free; i++) {
                entries.add(new ElectionOdds.Candidate(heights[i], electedAt[i] == epoch - 1));
            }
            BitSet winners = ElectionOdds.draw(entries, Math.max(height, 1_000), places, random);
            List<Tower> towers = new ArrayList<>();
            for (int i = 0; i < candidates; i++) {
                electedAt[i] = winners.get(i) ? epoch : electedAt[i];
                towers.add(
                        tower(i, heights[i], i < free ? Tower.Verdict.CANDIDATE : Tower.Verdict.JAILED, electedAt[i]));
            }
            ZoneElection election = new ZoneElection(
                    new Election(epoch, winners.cardinality(), 0),
                    new TowerClock(0, epoch, 0, 24, false, Word.ONE),
                    rules);
            stored = poll(election, stored, towers);
            assertThat(poll(election, stored, towers)).as("the next poll").isEqualTo(stored);
            if (sentence == 0) {
                assertThat(stored).isEqualTo(nodeSet(epoch, winners.get(last)));
            }
            elected += stored.elected();
        }
        return elected;
    }

    private NodeSet poll(ZoneElection election, NodeSet stored, List<Tower> towers) {
        Tower tower = towers.getLast();
        ExcusedDraw draw = new ExcusedDraw(election, stored, () -> towers, random);
        Standing standing = tower.judgement().verdict() == Tower.Verdict.JAILED
                ? draw.duringSentence(tower)
                : draw.afterSentence(tower).orElseGet(() -> election.standing(tower));
        return nodeSet(election.election().epoch(), standing.state() == Standing.State.ELECTED);
    }

    private static NodeSet nodeSet(long epoch, boolean isElected) {
        return new NodeSet(
                epoch,
                Instant.EPOCH,
                Map.of("a", new Seat(isElected ? Seat.State.ELECTED : Seat.State.NOT_ELECTED, 0, "")));
    }

    private static Tower tower(int index, long height, Tower.Verdict verdict, long electedAt) {
        Address key = new Address(0, 0, index + 1);
        return new Tower(
                key,
                key,
                "eu-1",
                "a",
                height,
                Word.ZERO,
                0,
                0,
                new Tower.Judgement(verdict, height, 24, 24, 0),
                electedAt,
                Word.ZERO);
    }
}
