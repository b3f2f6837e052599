// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.operator;
import static org.assertj.core.api.Assertions.assertThat;

import com.esaulpaugh.headlong.abi.TupleType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.contracts.Tower.Judgement;
import net.statemesh.contracts.Tower.Verdict;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

/** Without grace, a judgement looks at the slots before the running one. */
class TowerEpochsTest {
    private final TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2)).believingAllProofs();

    private void epoch(int... provers) {
        world.slots(8, provers);
        world.endEpoch();
    }

    private List<Log> events(String signature) {
        return world.events.stream()
                .filter(log -> log.topics().getFirst().equals(Abi.hash(signature)))
                .toList();
    }

    @Test
    void silentTowerIsJailedServesItsWholeSentenceInARowAndComesBack() {
        world.register(1, 2);
        epoch(1, 2);
        epoch(1);
        assertThat(world.tower(2).judgement()).isEqualTo(new Judgement(Verdict.JAILED, 8, 1, 1, 2));
        epoch(1, 2);
        assertThat(world.tower(2).judgement().sentenceEpochs()).isOne();
        epoch(1);
        epoch(1, 2);
        assertThat(world.elected(ZONE)).containsExactly("node-1");
        epoch(1, 2);

        assertThat(world.elected(ZONE)).containsExactly("node-1", "node-2");
        assertThat(events("NodeJailed(address,uint32,uint256,uint256,uint256)"))
                .singleElement()
                .satisfies(log -> assertThat(log.topics()).endsWith(operator(2).toWord(), Word.of(2)));
        assertThat(events("NodeReleased(address,uint32)"))
                .singleElement()
                .satisfies(log -> assertThat(log.topics()).endsWith(operator(2).toWord(), Word.of(6)));
        assertThat(events("NodeSetElected(bytes32,uint32,string,address[])"))
                .extracting(log -> (int) AbiValues.decode(
                                TupleType.parse("(string,address[])"),
                                log.data().shared())
                        .at(1)
                        .items()
                        .count())
                .containsExactly(2, 1, 1, 1, 1, 2);
    }

    /** althea-net/cosmos-gravity-bridge#249 */
    @Test
    void releasedTowerIsNotJailedAgainForWhatItMissedBefore() {
        world.register(1, 2);
        epoch(1, 2);
        IntStream.range(0, 5).forEach(_ -> epoch(2));
        epoch(1, 2);
        epoch(1, 2);

        for (int i = 0; i < 3; i++) {
            world.slots(2, 2);
            world.slots(6, 1, 2);
            world.endEpoch();
            assertThat(world.elected(ZONE)).contains("node-1");
        }
        assertThat(events("NodeJailed(address,uint32,uint256,uint256,uint256)")).hasSize(1);
    }

    /** crypto-com/thaler#1034 */
    @Test
    void highestTowerThatProvesAgainHasNoSeatBeforeItsRelease() {
        world.register(1);
        IntStream.range(0, 4).forEach(_ -> epoch(1));
        world.register(2);
        epoch(2);
        epoch(1, 2);

        assertThat(world.tower(1).height()).isGreaterThan(world.tower(2).height());
        assertThat(world.elected(ZONE)).containsExactly("node-2");
    }

    /** e-money/em-ledger#52: the first block after a long halt seals an epoch, and no tower has had its turn yet. */
    @Test
    void epochThatEndsRightAfterAHaltJailsNobody() {
        world.register(1, 2);
        epoch(1, 2);
        world.slots(1);
        world.endEpoch();

        assertThat(world.elected(ZONE)).containsExactly("node-1", "node-2");
    }

    /** filecoin-project/lotus#3679 */
    @Test
    void proofThatWaitedForABlockPastItsEpochStillCounts() {
        TowerWorld real = new TowerWorld(TowerWorld.rules(0, 2));
        real.register(1);
        real.slots(6, 1);
        Bytes late = TowerWorld.submission(real.task(1));
        real.slots(2);
        real.endEpoch();
        real.slots(2);

        assertThat(real.send(1, late)).isEmpty();
        assertThat(real.tower(1).height()).isEqualTo(7);
    }

    @Test
    void rewardsAddUpAndManyTowersShareWhatASlotGives() {
        int[] twenty = IntStream.rangeClosed(1, 20).toArray();
        world.register(1);
        world.slots(3, 1);
        world.register(Arrays.copyOfRange(twenty, 1, 20));
        world.slots(2, twenty);

        assertThat(world.tower(1).earnedWei()).isEqualTo(Word.of(3 * 10 + 2 * 5));
        assertThat(world.network.balance(operator(1))).isEqualTo(Word.of(TowerWorld.MIN_BALANCE + 40));
        assertThat(world.views.towersIn(ZONE).stream()
                        .map(Tower::earnedWei)
                        .reduce(world.network.balance(TowerWorld.TOWERS.address()), Word::plus))
                .isEqualTo(Word.of(5 * TowerWorld.REWARD_PER_SLOT + 20 * TowerWorld.MIN_BALANCE));
    }

    @Test
    void abandonedTowerCostsNoMoreWorkAndWakesWithItsHeightAndItsSentence() {
        world.register(1);
        epoch(1);
        world.slots(200);
        world.endEpoch();
        assertThat(world.views.listedTowers()).isZero();
        assertThat(world.views.towersOfNodes(List.of(TowerWorld.nodeKey(1).address())))
                .singleElement()
                .extracting(tower -> tower.judgement().verdict())
                .isEqualTo(Verdict.JAILED);
        world.slots(8);
        world.seal();
        assertThat(world.views.clock().isJudging()).isFalse();

        epoch(1);
        assertThat(world.elected(ZONE)).isEmpty();
        epoch(1);
        assertThat(world.elected(ZONE)).containsExactly("node-1");
        assertThat(world.tower(1).height()).isEqualTo(24);
    }

    @Test
    void judgementThatTakesForEverLosesNoProofAndElectsNobodyWhoLeftMeanwhile() {
        world.register(1, 2);
        world.slots(8, 1, 2);
        world.seal();
        assertThat(world.judge(45_000)).isTrue();
        assertThat(world.tower(1).judgement().verdict()).isEqualTo(Verdict.CANDIDATE);
        assertThat(world.tower(2).judgement().verdict()).isEqualTo(Verdict.NONE);
        assertThat(world.send(1, TowerCalls.deregister())).isEmpty();
        world.slots(120, 2);
        world.slots(50);
        assertThat(world.prove(2)).as("time waits").isEqualTo("SlotUsed");
        world.endEpoch();

        assertThat(world.tower(2).judgement()).isEqualTo(new Judgement(Verdict.CANDIDATE, 7, 7, 7, 0));
        assertThat(world.views.electionOf(ZONE)).isEqualTo(new Election(1, 1, 7));
    }

    @Test
    void largeZoneIsElectedInManyBlocksAndReadInPages() {
        TowerWorld large = new TowerWorld(TowerWorld.rules(0, 400)).believingAllProofs();
        int[] all = IntStream.rangeClosed(1, 410).toArray();
        large.register(all);
        large.slots(3, all);
        large.seal();
        int blocks = 1;
        while (large.judge(45_000)) {
            assertThat(large.views.electionOf(ZONE).epoch()).isZero();
            blocks++;
        }

        assertThat(blocks)
                .as("the election has one of its own, with the least gas that it may meet")
                .isEqualTo(411);
        assertThat(large.elected(ZONE)).hasSize(400);
        List<Tower> listed = large.views.towersIn(ZONE);
        assertThat(large.views.towersOfNodes(listed.stream().map(Tower::nodeKey).toList()))
                .hasSize(410)
                .isEqualTo(listed);
    }
}
