// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.CHAIN_ID;
import static net.statemesh.contracts.TowerWorld.DISCRIMINANT;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.nodeKey;
import static net.statemesh.contracts.TowerWorld.operator;
import static net.statemesh.contracts.TowerWorld.submission;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With real proofs. Clocks that jump are tested where time comes from: in the validator's {@code TowerDutiesTest}. */
class TowerCheatingTest {
    private final TowerWorld world = new TowerWorld(TowerWorld.rules(1, 10));

    @BeforeEach
    void twoTowersInTheirFirstSlot() {
        world.register(1, 2);
        world.slots(1);
    }

    @Test
    void foreignProofCountsForNobodyElse() {
        TowerTask own = world.task(2);
        Statement foreign = world.task(1).statement();
        Statement ownInputForeignKey =
                new Statement(DISCRIMINANT, own.statement().input(), foreign.squarings(), foreign.key());

        assertThat(world.send(2, submission(world.task(1)))).isEqualTo("WrongTip");
        assertThat(world.send(2, TowerCalls.submit(own, TowerWorld.proof(foreign))))
                .isEqualTo("BadProof");
        assertThat(world.send(2, TowerCalls.submit(own, TowerWorld.proof(ownInputForeignKey))))
                .isEqualTo("BadProof");
        assertThat(world.send(3, submission(own))).isEqualTo("NoTower");
        assertThat(world.send(2, submission(own))).isEmpty();
    }

    @Test
    void replayedProofIsRefused() {
        TowerTask first = world.task(1);
        assertThat(world.send(1, submission(first))).isEmpty();
        world.slots(1);

        assertThat(world.send(1, submission(first))).isEqualTo("WrongHeight");
        assertThat(world.send(
                        1, submission(new TowerTask(2, world.tower(1).tip(), first.candidate(), first.statement()))))
                .isEqualTo("BadProof");
        assertThat(world.tower(1).height()).isOne();
    }

    @Test
    void proofOfATowerThatLeftDoesNotBeginTheNext() {
        world.register(3);
        TowerTask first = world.task(3);
        assertThat(world.send(3, TowerCalls.deregister())).isEmpty();
        world.register(3);
        world.slots(1);

        assertThat(world.send(3, submission(first))).isEqualTo("WrongTip");
    }

    @Test
    void oneKeyHasOneTower() {
        world.setBalance(3, TowerWorld.MIN_BALANCE);

        assertThat(world.send(1, TowerCalls.register(CHAIN_ID, operator(1), "us-1", "other", nodeKey(9))))
                .isEqualTo("AlreadyRegistered");
        assertThat(world.send(3, TowerCalls.register(CHAIN_ID, operator(3), "us-1", "other", nodeKey(1))))
                .isEqualTo("NodeKeyTaken");
    }

    @Test
    void registrationOfSomebodyElseOrOfAnotherChainBindsNoNode() {
        world.setBalance(3, TowerWorld.MIN_BALANCE);

        assertThat(world.send(3, TowerWorld.registration(4, ZONE))).isEqualTo("NotSignedByNode");
        assertThat(world.send(3, TowerCalls.register(CHAIN_ID + 1, operator(3), ZONE, "node-3", nodeKey(3))))
                .isEqualTo("NotSignedByNode");
    }

    @Test
    void proofFromTheFutureIsRefused() {
        TowerTask next = world.task(1);
        world.register(3);

        assertThat(world.send(1, submission(new TowerTask(2, next.tip(), next.candidate(), next.statement()))))
                .as("for a later height")
                .isEqualTo("WrongHeight");
        assertThat(world.prove(3)).as("before the tower's first slot").isEqualTo("SlotUsed");
    }

    @Test
    void slotIsUsedOnceHoweverFastTheProverIs() {
        assertThat(world.prove(1)).isEmpty();
        Bytes early = submission(world.task(1));

        assertThat(world.send(1, early)).isEqualTo("SlotUsed");
        world.slots(1);
        assertThat(world.send(1, early)).isEmpty();
    }

    @Test
    void minerThatSubmitsInTheLastBlockIsJailedAllTheSame() {
        assertThat(world.prove(1)).isEmpty();
        world.slots(7, 1);

        assertThat(List.of(world.prove(2), world.prove(2), world.prove(2)))
                .as("the slot of grace, the running one, no third")
                .containsExactly("", "", "SlotUsed");
        world.endEpoch();

        assertThat(world.tower(2).judgement()).isEqualTo(new Tower.Judgement(Tower.Verdict.JAILED, 0, 0, 0, 2));
        assertThat(world.elected(ZONE)).containsExactly("node-1");
    }

    @Test
    void precomputedTowerEndsAfterItsFirstProof() {
        TowerWorld atHome = new TowerWorld(world.rules);
        atHome.register(1);
        atHome.slots(1);
        Bytes first = submission(atHome.task(1));
        assertThat(atHome.send(1, first)).isEmpty();
        TowerTask second = atHome.task(1);

        world.network.randomness = Word.of(4711); // the one thing that he could not know
        assertThat(world.send(1, first)).isEmpty();
        world.slots(1);

        assertThat(world.send(1, submission(second))).isEqualTo("WrongTip");
        assertThat(world.send(
                        1, submission(new TowerTask(2, world.tower(1).tip(), second.candidate(), second.statement()))))
                .isEqualTo("BadProof");
    }

    @Test
    void proofOfLessWorkOrOfAChosenInputIsRefused() {
        TowerTask task = world.task(1);
        Statement wanted = task.statement();
        for (Statement cheaper : List.of(
                new Statement(DISCRIMINANT, wanted.input(), wanted.squarings() - 1, wanted.key()),
                new Statement(DISCRIMINANT, DISCRIMINANT.generator(), wanted.squarings(), wanted.key()))) {
            assertThat(world.send(1, submission(new TowerTask(1, task.tip(), task.candidate(), cheaper))))
                    .isEqualTo("BadProof");
        }
        assertThat(world.send(1, TowerCalls.submit(task, new byte[0]))).isEqualTo("BadProof");
    }

    @Test
    void nobodyButTheChainMovesTimeOrJudges() {
        for (Bytes call : List.of(
                TowerCalls.beginSlot(),
                TowerCalls.sealEpoch(1),
                TowerCalls.appoint(operator(1)),
                TowerCalls.ABI.call("migrate"))) {
            assertThat(world.send(1, call)).isEqualTo("OnlySystem");
        }
        assertThat(world.send(1, TowerCalls.judge(Word.ZERO))).isEqualTo("OnlyClerk");
    }

    @Test
    void registrationNeedsTheMinimumBalanceAndPlainNames() {
        world.setBalance(3, TowerWorld.MIN_BALANCE - 1);
        assertThat(world.send(3, TowerWorld.registration(3, ZONE))).isEqualTo("BalanceTooLow");

        world.setBalance(3, TowerWorld.MIN_BALANCE);
        for (String name : List.of("", "Upper", "clear\033[2J", "x".repeat(64))) {
            assertThat(world.send(3, TowerWorld.registration(3, name))).isEqualTo("BadName");
        }
        world.admit("z".repeat(63), "n".repeat(253), 3);
        world.network.gasLimit = 1_400_000; // The Tower Service allows a little more.
        assertThat(world.send(
                        3,
                        TowerWorld.MIN_BALANCE,
                        TowerCalls.register(CHAIN_ID, operator(3), "z".repeat(63), "n".repeat(253), nodeKey(3))))
                .isEmpty();
        assertThat(world.tower(3).node()).isEqualTo("n".repeat(253));
    }
}
