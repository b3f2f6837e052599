// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import net.statemesh.health.protocol.Assignment;
import net.statemesh.health.protocol.Envelope;
import net.statemesh.health.protocol.Message;
import net.statemesh.health.protocol.Reached;
import net.statemesh.health.protocol.Sighting;
import net.statemesh.health.protocol.Timing;
import org.junit.jupiter.api.Test;

/** Three vouched nodes that tell the truth, and forty unvouched ones that always claim to reach node 1. */
class UnvouchedNodesTest {
    private static final int VOUCHED = 3;
    private static final int NODES = 43;

    private final ZoneHealth health = new ZoneHealth(1, 0);
    private final Map<Integer, Assignment> assignments = new HashMap<>();
    private final List<HealthOutput> outputs = new ArrayList<>();
    private final Set<Integer> down = new HashSet<>();
    private final Set<Integer> witnesses = new HashSet<>();
    private long nowMillis;
    private long sequence;

    UnvouchedNodesTest() {
        for (int node = 1; node <= NODES; node++) {
            health.track(node, Standing.ALIVE, Assignment.NONE, List.of(), 0);
            health.setVouched(node, node <= VOUCHED);
        }
        run();
    }

    @Test
    void nodeWatchesOthersOnlyOnceItIsVouchedFor() {
        assertThat(assignments.get(1).watchers()).containsExactly(2, 3);
        assertThat(assignments.get(9).watchers()).containsExactly(1, 2, 3);
        health.setVouched(9, true);
        run();
        assertThat(assignments.get(1).watchers()).containsExactly(2, 3, 9);
    }

    @Test
    void theyCannotKeepADeadNodeAliveAndAreNeverAsked() {
        down.add(1);
        run();
        assertThat(outputs).contains(new HealthOutput.Fenced(1));
        assertThat(witnesses).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void theirSilenceWithholdsNoVerdict() {
        IntStream.rangeClosed(VOUCHED, NODES).forEach(down::add);
        run();
        assertThat(down).allMatch(node -> health.standing(node) == Standing.DEAD);
        assertThat(outputs).noneMatch(HealthOutput.Withheld.class::isInstance);
    }

    @Test
    void theirHeartbeatsDoNotHideAnOutageOfVouchedNodes() {
        down.addAll(List.of(2, 3));
        run();
        assertThat(outputs).contains(new HealthOutput.Withheld(true, 1, VOUCHED));
        assertThat(down).noneMatch(node -> health.standing(node) == Standing.DEAD);
    }

    private void run() {
        for (int tick = 0; tick < 200; tick++) {
            nowMillis += Timing.TICK_MILLIS;
            if (nowMillis % Timing.HEARTBEAT_MILLIS == 0) {
                IntStream.rangeClosed(1, NODES).forEach(this::heartbeat);
            }
            health.tick(nowMillis).forEach(this::perform);
        }
    }

    private void heartbeat(int node) {
        send(
                node,
                new Message.Heartbeat(
                        nowMillis / Timing.HEARTBEAT_MILLIS,
                        assignments.getOrDefault(node, Assignment.NONE).version(),
                        false,
                        node > VOUCHED ? List.of(new Sighting(1, 0)) : List.of()));
    }

    private void perform(HealthOutput output) {
        outputs.add(output);
        if (output instanceof HealthOutput.Assign assign) {
            assignments.put(assign.node(), assign.assignment());
        } else if (output instanceof HealthOutput.Send(Envelope envelope)
                && envelope.message() instanceof Message.ProbeRequest(long round, int target)) {
            witnesses.add(envelope.to());
            send(
                    envelope.to(),
                    new Message.ProbeReport(round, target, down.contains(target) ? Reached.NOTHING : Reached.AGENT));
        }
    }

    private void send(int node, Message message) {
        if (!down.contains(node)) {
            health.receive(new Envelope(node, Envelope.MASTER, 1, ++sequence, 1, message), nowMillis)
                    .forEach(this::perform);
        }
    }
}
