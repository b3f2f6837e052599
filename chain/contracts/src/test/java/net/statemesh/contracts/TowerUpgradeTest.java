// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.MIN_BALANCE;
import static net.statemesh.contracts.TowerWorld.REGISTRAR;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.operator;
import static net.statemesh.contracts.TowerWorld.registration;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

/** Version 2 on the storage that the frozen bytecode of version 1 has written. */
class TowerUpgradeTest {
    private final TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2), 1).believingAllProofs();

    @Test
    void towersKeepTheirStateAndAnUnfinishedJudgementContinues() {
        world.register(1, 2, 3);
        world.slots(8, 1, 2, 3);
        world.endEpoch();
        world.slots(8, 1, 2);
        world.seal();
        assertThat(world.judge(30_000)).isTrue();
        List<Tower> before = world.views.towersIn(ZONE);

        world.upgrade();

        assertThat(world.views.towersIn(ZONE)).isEqualTo(before);
        assertThat(world.views.rules()).isEqualTo(world.rules);
        assertThat(world.registry.entries(Kind.ZONE))
                .containsExactly(new RegistryEntry(ZONE, "", REGISTRAR, true, List.of(), List.of()));
        assertThat(world.judge(10_000_000)).isFalse();
        assertThat(world.elected(ZONE)).containsExactly("node-1", "node-2");
        world.slots(8, 1, 2);
        world.endEpoch();
        assertThat(world.views.electionOf(ZONE)).isEqualTo(new Election(3, 2, 23));
    }

    @Test
    void towerWithoutABondBuildsItFromItsRewardsBeforeItIsPaid() {
        TowerWorld cheap = new TowerWorld(
                        new TowerRules(30, 0, 2, 5_000, 5_000, 2, 2, 64, 50, Word.of(25), Word.of(10)), 1)
                .believingAllProofs();
        cheap.register(1);
        cheap.upgrade();

        cheap.slots(2, 1);
        assertThat(cheap.network.balance(operator(1))).isEqualTo(Word.of(MIN_BALANCE));
        cheap.slots(2, 1);
        assertThat(cheap.network.balance(operator(1))).isEqualTo(Word.of(MIN_BALANCE + 15));
        assertThat(cheap.views.holdingOf(operator(1)).bondWei()).isEqualTo(Word.of(25));
    }

    @Test
    void zonesBeyondTheLimitOfTheMigrationAreAdoptedAtTheirElection() {
        int[] all = IntStream.rangeClosed(1, 42).toArray();
        IntStream.of(all).forEach(number -> world.registerIn("z".repeat(61) + number, number));
        world.upgrade();
        assertThat(world.registry.entries(Kind.ZONE)).hasSize(32);

        world.slots(3, all);
        world.seal();
        assertThat(IntStream.range(0, 100).anyMatch(_ -> !world.judge(50_000)))
                .as("the least gas suffices for each step")
                .isTrue();

        assertThat(world.registry.entries(Kind.ZONE))
                .hasSize(42)
                .allMatch(zone -> world.views.electionOf(zone.name()).elected() == 1);
    }

    @Test
    void foundingOperatorRegistersOneTowerWithoutAdmission() {
        world.upgrade(operator(1));
        world.setBalance(1, MIN_BALANCE);
        world.setBalance(2, MIN_BALANCE);

        assertThat(world.send(1, registration(1, ZONE))).isEmpty();
        assertThat(world.send(2, MIN_BALANCE, registration(2, ZONE))).isEqualTo("NotAdmitted");
        assertThat(world.send(1, TowerCalls.deregister())).isEmpty();
        assertThat(world.send(1, MIN_BALANCE, registration(1, "us-1"))).isEqualTo("NotAdmitted");
        assertThat(world.send(1, MIN_BALANCE, registration(1, ZONE))).isEmpty();
    }
}
