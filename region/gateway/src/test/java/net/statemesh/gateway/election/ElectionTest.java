// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ElectionTest {
    private static final List<Ipv4Range> ALL =
            Stream.of("10.0.0.1", "10.0.0.2", "10.0.0.3").map(Ipv4Range::of).toList();
    private static final Fitness WELL = new Fitness(true, true, false, false);
    private static final int FAILOVER = Election.LOST_AFTER_TICKS + 2;
    private static final int LONG = 3 * Election.STABLE_AFTER_TICKS;

    private final Election[] machines = ALL.stream().map(Election::new).toArray(Election[]::new);
    private final Fitness[] fitness = {WELL, WELL, WELL};
    private BiPredicate<Integer, Integer> cut = (_, _) -> false;

    @BeforeEach
    void theFirstCandidateWins() {
        assertThat(activeDuring(LONG)).containsExactly(0);
    }

    @Test
    void aMajorityReplacesAGatewayWhichResignsOnceItsTunnelsAreSilent() {
        isolate(0);
        assertThat(activeDuring(FAILOVER)).containsExactly(0, 1);

        fitness[0] = new Fitness(true, true, true, false);
        assertThat(activeDuring(LONG)).containsExactly(1);
    }

    @Test
    void theLaterElectionWinsWhenAPartitionHeals() {
        isolate(0);
        activeDuring(FAILOVER);
        cut = (_, _) -> false;
        activeDuring(1);

        assertThat(activeDuring(1)).containsExactly(1);
    }

    @Test
    void anIsolatedStandbyWaitsUntilOtherZonesMissTheZone() {
        isolate(2);
        assertThat(activeDuring(LONG)).containsExactly(0);

        fitness[2] = new Fitness(true, true, false, true);
        assertThat(activeDuring(1)).contains(2);
    }

    @Test
    void oneBrokenLinkElectsNoSecondGateway() {
        cut = (from, to) -> from + to == 1;

        assertThat(activeDuring(LONG)).containsExactly(0);
    }

    @Test
    void aRestartedCandidateTakesTheRoleBackOnlyOnceItIsStable() {
        machines[0] = new Election(ALL.getFirst());
        assertThat(activeDuring(Election.STABLE_AFTER_TICKS - 1)).containsExactly(1);

        activeDuring(2);
        assertThat(activeDuring(LONG)).containsExactly(0);
    }

    @Test
    void anUnhealthyGatewayIsReplacedOnlyByAHealthyOne() {
        Arrays.fill(fitness, new Fitness(true, false, false, false));
        assertThat(activeDuring(LONG)).containsExactly(0);

        fitness[2] = WELL;
        activeDuring(LONG);
        assertThat(activeDuring(LONG)).containsExactly(2);
    }

    @Test
    void aMachineWithoutAGrantHasNoPart() {
        machines[0].received(Ipv4Range.of("10.0.0.200"), new Heartbeat(true, false, true, true, 99));
        assertThat(activeDuring(FAILOVER)).containsExactly(0);

        assertThat(machines[0].tick(ALL.subList(1, 3), WELL).active()).isFalse();
    }

    @Test
    void anOnlyCandidateIsActiveAtOnce() {
        assertThat(new Election(ALL.getFirst()).tick(ALL.subList(0, 1), WELL).active())
                .isTrue();
    }

    private void isolate(int machine) {
        cut = (from, to) -> from == machine || to == machine;
    }

    private Set<Integer> activeDuring(int ticks) {
        Set<Integer> active = new TreeSet<>();
        for (int turn = 0; turn < ticks * machines.length; turn++) {
            int from = turn % machines.length;
            Heartbeat sent = machines[from].tick(ALL, fitness[from]);
            if (sent.active()) {
                active.add(from);
            }
            for (int to = 0; to < machines.length; to++) {
                if (!cut.test(from, to)) {
                    machines[to].received(
                            ALL.get(from), Heartbeat.decode(sent.encode()).orElseThrow());
                }
            }
        }
        return active;
    }
}
