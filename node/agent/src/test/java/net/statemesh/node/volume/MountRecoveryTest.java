// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.ContainerView.State;
import net.statemesh.node.event.EventSink;
import org.junit.jupiter.api.Test;

class MountRecoveryTest implements MountRecovery.Mounts, MountRecovery.Containers, EventSink {
    private static final FailedMount FAILED = new FailedMount("uid", "db-data", "its block device is disconnected");

    private final Pod pod = new PodBuilder()
            .withNewMetadata()
            .withUid("uid")
            .endMetadata()
            .withNewSpec()
            .addNewVolume()
            .withName("data")
            .withNewPersistentVolumeClaim("db-data", false)
            .endVolume()
            .withContainers(
                    mounting("db"),
                    mounting("exporter"),
                    new ContainerBuilder().withName("proxy").build())
            .endSpec()
            .build();
    private final MountRecovery recovery = new MountRecovery(this, this, this);
    private final List<String> killed = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private List<ContainerView> containers = List.of(
            container("db", State.RUNNING), container("exporter", State.RUNNING), container("proxy", State.RUNNING));
    private List<FailedMount> failed = List.of(FAILED);
    private List<FailedMount> replaceable = List.of();

    private static Container mounting(String name) {
        return new ContainerBuilder()
                .withName(name)
                .addNewVolumeMount()
                .withName("data")
                .endVolumeMount()
                .build();
    }

    private static ContainerView container(String name, State state) {
        Instant time = Instant.EPOCH;
        return new ContainerView(name, "sandbox", name, 0, state, time, time, time, 0, "", "", "", "", Map.of());
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            recovery.round(List.of(pod));
        }
    }

    @Test
    void everyUserOfAFailedMountIsKilledWithAReasonBeforeItIsReplaced() {
        rounds(1);
        assertThat(killed).isEmpty();
        assertThat(replaceable).isEmpty();

        rounds(1);
        assertThat(killed).containsExactly("db", "exporter");
        assertThat(replaceable).containsExactly(FAILED);
        assertThat(warnings.getFirst())
                .startsWith("VolumeMountFailed: Stopping container db")
                .contains("'db-data'", FAILED.cause());
    }

    @Test
    void failureThatIsSeenOnlyOnceStopsNothing() {
        rounds(1);
        failed = List.of();
        rounds(1);
        failed = List.of(FAILED);
        rounds(1);

        assertThat(killed).isEmpty();
    }

    @Test
    void mountIsNotReplacedWhileAContainerIsStartingOnIt() {
        containers = List.of(container("db", State.EXITED), container("exporter", State.CREATED));
        rounds(2);
        assertThat(replaceable).isEmpty();

        containers = List.of(container("db", State.EXITED), container("exporter", State.RUNNING));
        rounds(1);
        assertThat(killed).containsExactly("exporter");
        assertThat(replaceable).containsExactly(FAILED);

        failed = List.of();
        rounds(1);
        assertThat(replaceable).isEmpty();
    }

    @Test
    void terminatingPodKeepsItsGracePeriod() {
        pod.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");

        rounds(3);

        assertThat(killed).isEmpty();
    }

    @Override
    public List<FailedMount> failed(Collection<Pod> pods) {
        return failed;
    }

    @Override
    public void allowReplacing(List<FailedMount> unused) {
        replaceable = unused;
    }

    @Override
    public List<ContainerView> of(String podUid) {
        return containers;
    }

    @Override
    public void kill(String containerId) {
        killed.add(containerId);
    }

    @Override
    public void normal(Pod about, String reason, String message) {}

    @Override
    public void warning(Pod about, String reason, String message) {
        warnings.add(reason + ": " + message);
    }
}
