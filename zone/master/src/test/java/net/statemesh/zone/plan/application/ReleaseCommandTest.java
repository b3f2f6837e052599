// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.Task;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.RunPhase;
import org.junit.jupiter.api.Test;

class ReleaseCommandTest {
    private final Fixture zone = new Fixture(2);

    private void deploy(String image) {
        zone.spec(zone.application.getSpec().toBuilder()
                .containers(List.of(Fixture.WEB.withImage(image)))
                .releaseCommand(Task.of("migrate"))
                .build());
        settle();
    }

    private void settle() {
        for (int i = 0; i < 4; i++) {
            zone.step();
        }
    }

    private void serve(String image) {
        deploy(image);
        zone.endRun(RunPhase.SUCCEEDED);
        for (int i = 0; i < 6; i++) {
            zone.step();
            zone.allReady();
            zone.now = zone.now.plusSeconds(ApplicationSpec.DEFAULT_DRAIN_SECONDS);
        }
        settle();
        assertThat(images()).containsExactly(image, image);
    }

    private List<String> images() {
        return zone.live().stream()
                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .toList();
    }

    private Condition serving() {
        return zone.application.getStatus().condition(ConditionTypes.SERVING).orElseThrow();
    }

    @Test
    void noReplicaStartsBeforeTheCommandHasSucceeded() {
        deploy("shop:1");
        assertThat(zone.pods).isEmpty();
        assertThat(zone.runs).singleElement().satisfies(run -> {
            assertThat(run.getMetadata().getName()).isEqualTo("shop-x7k2p-release-1");
            assertThat(run.getSpec().command()).containsExactly("migrate");
        });
        assertThat(serving().reason()).isEqualTo(Reason.RELEASE_COMMAND_RUNS);
        zone.endRun(RunPhase.SUCCEEDED);
        settle();
        assertThat(images()).containsExactly("shop:1", "shop:1");
        assertThat(zone.runs).hasSize(1);
    }

    @Test
    void failureRollsBackWithTheLastLinesAndTouchesNoReplica() {
        serve("shop:1");
        List<Pod> before = List.copyOf(zone.pods);
        deploy("shop:2");
        zone.endRun(RunPhase.FAILED, "no such table");
        settle();
        ReleaseFailure failure = zone.application.getStatus().release().failure();
        assertThat(failure.reason()).isEqualTo(Reason.RELEASE_COMMAND_FAILED);
        assertThat(failure.rolledBackTo()).isEqualTo(1);
        assertThat(failure.logLines()).containsExactly("no such table");
        assertThat(zone.pods).isEqualTo(before);
        assertThat(zone.runs).as("going back runs nothing").hasSize(2);
    }

    @Test
    void failureOfTheFirstReleaseStaysUntilTheNextOne() {
        deploy("shop:1");
        zone.endRun(RunPhase.FAILED, "no database");
        settle();
        assertThat(zone.application.getStatus().phase()).isEqualTo(Phase.FAILED);
        assertThat(zone.runs).hasSize(1);
        zone.spec(zone.application.getSpec().toBuilder().restartNonce("again").build());
        settle();
        assertThat(zone.runs).hasSize(2);
    }

    @Test
    void deadReplicaOfTheReleaseBeforeIsReplacedWhileTheCommandRuns() {
        serve("shop:1");
        deploy("shop:2");
        zone.nodes = node -> node.equals("node-1") ? NodeLife.GONE : NodeLife.READY;
        assertThat(zone.step().actions()).hasAtLeastOneElementOfType(Action.Create.class);
        assertThat(images()).containsExactly("shop:1", "shop:1");
    }

    @Test
    void timeOfTheCommandIsNotTakenFromTheReplicas() {
        serve("shop:1");
        deploy("shop:2");
        zone.now = zone.now.plusSeconds(10L * ApplicationSpec.DEFAULT_PROGRESS_DEADLINE_SECONDS);
        settle();
        zone.endRun(RunPhase.SUCCEEDED);
        settle();
        assertThat(images()).containsExactly("shop:1", "shop:1", "shop:2");
    }

    @Test
    void secondDeployWaitsForTheCommandOfTheFirst() {
        serve("shop:1");
        deploy("shop:2");
        deploy("shop:3");
        assertThat(zone.runs).hasSize(2);
        zone.endRun(RunPhase.SUCCEEDED);
        settle();
        assertThat(zone.runs.getLast().getSpec().release()).isEqualTo(3);
        assertThat(images()).containsOnly("shop:1");
    }

    @Test
    void scalingStoppingAndChangesOfRoutesRunNothing() {
        serve("shop:1");
        for (ApplicationSpec spec : List.of(
                zone.application.getSpec().toBuilder().replicas(3).build(),
                zone.application.getSpec().toBuilder().entrypoints(List.of()).build(),
                zone.application.getSpec().toBuilder().stopped(true).build(),
                zone.application.getSpec())) {
            zone.spec(spec);
            settle();
        }
        assertThat(zone.runs).hasSize(1);
        assertThat(images()).containsExactly("shop:1", "shop:1");
    }
}
