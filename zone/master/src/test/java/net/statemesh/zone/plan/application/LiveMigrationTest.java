// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.zone.plan.vm.MigrationPods;
import org.junit.jupiter.api.Test;

/** The source runs on node-1, which is being drained. */
class LiveMigrationTest {
    private final Fixture zone = new Fixture(1);
    private final Pod source;

    LiveMigrationTest() {
        zone.application.getMetadata().getLabels().put(VirtualMachine.LABEL, "shop");
        zone.spec(zone.application.getSpec().toBuilder()
                .volumes(
                        List.of(new Mounts.Volume("root", RunnerPod.DISKS + "/root", new Quantity("1Gi"), null, false)))
                .build());
        zone.step();
        zone.allReady();
        source = zone.pods.getFirst();
        source.getStatus().setPodIP("10.0.1.2");
        assertThat(zone.step().actions()).isEmpty();
        zone.drainedBy = node -> Optional.of("alice").filter(_ -> node.equals("node-1"));
    }

    private List<String> step() {
        return zone.step().actions().stream().map(Action::reason).toList();
    }

    private void begin() {
        assertThat(step()).containsExactly(Reason.MIGRATION_STARTED);
    }

    private void targetExits(int exitCode, String message) {
        zone.crashed(1, exitCode, "Error", message);
        zone.pods.getLast().getSpec().setNodeName("node-2");
    }

    private void assertShutsDownBecause(String why) {
        assertThat(zone.step().actions().getLast()).isInstanceOfSatisfying(Action.End.class, end -> {
            assertThat(end.uid()).isEqualTo(source.getMetadata().getUid());
            assertThat(end.reason()).isEqualTo(Reason.NODE_DRAINED);
            assertThat(end.message()).contains("drained by alice", why);
        });
        assertThat(step()).containsExactly(Reason.REPLICA_CREATED);
    }

    @Test
    void sourceIsDeletedOnlyWhenTheTargetRunsTheGuest() {
        begin();
        Pod target = zone.pods.getLast();
        assertThat(target.getMetadata().getName()).endsWith("-incoming-1");
        assertThat(target.getSpec().getContainers().getFirst().getEnv())
                .contains(new EnvVar(RunnerPod.MIGRATE_FROM, "10.0.1.2", null));
        assertThat(step()).isEmpty();

        zone.ready(1);

        assertThat(step()).containsExactly(Reason.MIGRATED);
        assertThat(step()).isEmpty();
        assertThat(zone.pods).containsExactly(target);
    }

    @Test
    void cancelledDrainAndALateTargetStatusDoNotEndTheTarget() {
        begin();
        zone.drainedBy = _ -> Optional.empty();
        assertThat(step()).isEmpty();

        zone.crashed(0, RunnerPod.EXIT_MIGRATED, "Error", "");

        assertThat(step()).containsExactly(Reason.MIGRATED);
        assertThat(step()).isEmpty();
    }

    @Test
    void failedAttemptKeepsTheSourceUntilTheAttemptsAreUsedUp() {
        begin();
        targetExits(RunnerPod.EXIT_MIGRATION_FAILED, "the stream broke");
        assertThat(step()).containsExactly(Reason.MIGRATION_FAILED, Reason.MIGRATION_STARTED);
        assertThat(zone.pods).hasSize(2).contains(source);

        source.getMetadata().getAnnotations().put(MigrationPods.ATTEMPTS, "" + LiveMigration.MAX_ATTEMPTS);
        targetExits(RunnerPod.EXIT_MIGRATION_FAILED, "the stream broke");
        assertShutsDownBecause("the last because the stream broke");
    }

    @Test
    void nodeWithAnotherCpuIsAvoidedAndNoFurtherNodeMeansARestart() {
        begin();
        targetExits(RunnerPod.EXIT_NODE_UNSUITABLE, "the CPU differs");
        step();
        assertThat(zone.pods.getLast().getSpec().getAffinity().toString()).contains("operator=NotIn, values=[node-2]");
        assertThat(zone.plan().recheckAfter()).isNotNull();

        zone.now = zone.now.plus(LiveMigration.SCHEDULING_LIMIT).plusSeconds(1);
        assertShutsDownBecause("not ready after 30 s");
    }

    @Test
    void fullQuotaMeansARestart() {
        zone.allowance = new Allowance(Long.MAX_VALUE, Long.MAX_VALUE, 0);
        assertThat(zone.plan().actions()).singleElement().asString().contains("quota has no capacity");
    }

    @Test
    void podOfAnEarlierReleaseIsRestarted() {
        source.getSpec().getVolumes().removeLast();
        assertShutsDownBecause("an earlier release");
    }

    @Test
    void deadSourceIsReplacedByAPodThatBoots() {
        begin();
        zone.nodes = node -> node.equals("node-1") ? NodeLife.DEAD : NodeLife.READY;

        assertThat(step()).containsExactly(Reason.NODE_DEAD, Reason.MIGRATION_FAILED);
        assertThat(step()).containsExactly(Reason.REPLICA_CREATED);
    }

    @Test
    void deadTargetIsReplacedWhileTheSourceRuns() {
        begin();
        zone.pods.getLast().getSpec().setNodeName("node-2");
        zone.nodes = node -> node.equals("node-2") ? NodeLife.DEAD : NodeLife.READY;

        assertThat(step()).containsExactly(Reason.NODE_DEAD, Reason.MIGRATION_STARTED);
    }

    @Test
    void stopEndsBothPods() {
        begin();
        zone.spec(zone.application.getSpec().toBuilder().stopped(true).build());

        assertThat(step()).containsExactly(Reason.APPLICATION_STOPPED, Reason.APPLICATION_STOPPED);
    }
}
