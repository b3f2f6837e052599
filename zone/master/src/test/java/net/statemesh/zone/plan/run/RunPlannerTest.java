// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunPhase;
import net.statemesh.api.run.RunSpec;
import net.statemesh.api.run.RunStatus;
import net.statemesh.zone.plan.run.RunPlan.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunPlannerTest {
    private static final ZoneSettings ZONE = new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, "");

    private final Run run = new Run();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final Pod pod;

    RunPlannerTest() {
        run.setMetadata(new ObjectMetaBuilder()
                .withNamespace("team")
                .withName("once")
                .withUid("uid")
                .withCreationTimestamp(now.toString())
                .build());
        spec("tool:1", false);
        pod = ((RunPod.Possible) wanted()).pod();
        pod.getSpec().setNodeName("node-1");
    }

    private void spec(String image, boolean cancelled) {
        run.setSpec(new RunSpec(null, null, image, List.of("work"), null, null, null, 600, cancelled, null, null));
    }

    private RunPod wanted() {
        return RunPod.of(run, null, List.of(), ZONE);
    }

    private void container(String phase, ContainerStateBuilder state) {
        pod.setStatus(new PodStatusBuilder()
                .withPhase(phase)
                .addNewContainerStatus()
                .withName("run")
                .withImage("tool:1")
                .withState(state.build())
                .endContainerStatus()
                .build());
    }

    private void running() {
        container("Running", new ContainerStateBuilder().withNewRunning(now.toString()));
        look(NodeLife.READY);
    }

    private Step look(NodeLife node) {
        return take(RunPlanner.withPod(run, pod, node, now));
    }

    private Step lookWithoutPod(String refusal) {
        return take(RunPlanner.withoutPod(run, wanted(), refusal, now));
    }

    private Step take(RunPlan plan) {
        run.setStatus(plan.status());
        return plan.step();
    }

    private void assertState(RunPhase phase, String reason) {
        assertThat(run.state().phase()).isEqualTo(phase);
        assertThat(run.state().reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "Succeeded, 0, Completed, , SUCCEEDED, RunSucceeded",
        "Failed, 3, Error, , FAILED, RunFailed",
        "Failed, 137, OOMKilled, , FAILED, OutOfMemory",
        "Failed, 128, StartError, , FAILED, ContainerNotStarted",
        "Failed, 143, Error, DeadlineExceeded, FAILED, DeadlineExceeded",
        "Failed, 137, Error, Evicted, FAILED, RunLost"
    })
    void endOfThePodIsTheEndOfTheRun(
            String phase, int code, String ofContainer, String ofPod, RunPhase wanted, String reason) {
        container(
                phase,
                new ContainerStateBuilder()
                        .withNewTerminated()
                        .withExitCode(code)
                        .withReason(ofContainer)
                        .endTerminated());
        pod.getStatus().setReason(ofPod);
        assertThat(look(NodeLife.DEAD)).isEqualTo(Step.NOTHING);
        assertState(wanted, reason);
        RunStatus ended = run.state();
        assertThat(lookWithoutPod("")).isEqualTo(Step.NOTHING);
        assertThat(run.state()).isEqualTo(ended);
    }

    @Test
    void podThatVanishesIsNotMadeAgain() {
        assertThat(lookWithoutPod("")).isEqualTo(Step.CREATE);
        running();
        assertThat(lookWithoutPod("")).isEqualTo(Step.NOTHING);
        assertState(RunPhase.FAILED, Reason.RUN_LOST);
    }

    @Test
    void nodeThatReturnsSoonCostsNothingAndOneThatDoesNotEndsTheRun() {
        running();
        for (NodeLife node : List.of(NodeLife.DEAD, NodeLife.DEAD, NodeLife.READY, NodeLife.DEAD)) {
            assertThat(look(node)).isEqualTo(Step.NOTHING);
            assertThat(run.state().phase()).isEqualTo(RunPhase.RUNNING);
            now = now.plus(RunPlanner.NODE_PATIENCE.minusSeconds(1));
        }
        now = now.plusSeconds(1);
        look(NodeLife.DEAD);
        assertState(RunPhase.FAILED, Reason.NODE_DEAD);
        assertThat(look(NodeLife.DEAD)).isEqualTo(Step.DELETE_AT_ONCE);
    }

    @Test
    void imageThatCannotBePulledEndsItSoonAndItsPodNeverStartsLater() {
        container("Pending", new ContainerStateBuilder().withNewWaiting("manifest unknown", "ErrImagePull"));
        look(NodeLife.READY);
        assertState(RunPhase.PENDING, Reason.IMAGE_PULL_FAILED);
        now = now.plus(RunPlanner.PATIENCE);
        look(NodeLife.READY);
        assertState(RunPhase.FAILED, Reason.IMAGE_PULL_FAILED);
        assertThat(look(NodeLife.READY)).isEqualTo(Step.DELETE);
    }

    @Test
    void interruptedPullIsWaitedForUntilTheTimeout() {
        container("Pending", new ContainerStateBuilder().withNewWaiting("dial tcp: i/o timeout", "ErrImagePull"));
        look(NodeLife.READY);
        now = now.plusSeconds(599);
        look(NodeLife.READY);
        assertState(RunPhase.PENDING, Reason.IMAGE_PULL_INTERRUPTED);
        now = now.plusSeconds(1);
        look(NodeLife.READY);
        assertState(RunPhase.FAILED, Reason.DEADLINE_EXCEEDED);
    }

    @Test
    void fullQuotaIsWaitedForAsLongAsTheRunMayTake() {
        lookWithoutPod("exceeded quota: pods");
        now = now.plusSeconds(599);
        lookWithoutPod("exceeded quota: pods");
        assertState(RunPhase.PENDING, Reason.QUOTA_EXCEEDED);
        now = now.plusSeconds(1);
        lookWithoutPod("exceeded quota: pods");
        assertState(RunPhase.FAILED, Reason.DEADLINE_EXCEEDED);
        assertThat(run.state().message()).contains("exceeded quota");
    }

    @Test
    void cancelledRunIsOverOnlyWhenItsCommandIs() {
        running();
        spec("tool:1", true);
        assertThat(look(NodeLife.READY)).isEqualTo(Step.STOP);
        assertThat(run.state().phase()).isEqualTo(RunPhase.RUNNING);
    }

    @Test
    void cancelledRunGetsNoPod() {
        spec("tool:1", true);
        assertThat(lookWithoutPod("")).isEqualTo(Step.NOTHING);
        assertState(RunPhase.FAILED, Reason.RUN_CANCELLED);
    }

    @Test
    void runOfNothingSaysWhatIsMissing() {
        spec(null, false);
        assertThat(lookWithoutPod("")).isEqualTo(Step.NOTHING);
        assertThat(run.state().message()).contains("neither an image nor an application");
    }
}
