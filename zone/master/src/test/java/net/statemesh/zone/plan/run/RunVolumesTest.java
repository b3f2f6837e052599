// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ContainerOverrides;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.api.application.Task;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunSpec;
import org.junit.jupiter.api.Test;

class RunVolumesTest {
    private static final ZoneSettings ZONE = new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, "");
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final ObjectMapper JSON = new ObjectMapper();

    private static RunPod runPod(int replicas, String... command) {
        ApplicationSpec spec = ApplicationSpec.of(
                        ContainerSpec.of("notes", "notes:1").withProcess(null, "notes"))
                .volumes(List.of(new Mounts.Volume("data", "/data", new Quantity("1Gi"), null, false)))
                .replicas(replicas)
                .build();
        Application application = new Application();
        application.setMetadata(
                new ObjectMetaBuilder().withNamespace("team").withName("notes").build());
        application.setSpec(spec);
        application.setStatus(
                JSON.convertValue(Map.of("id", "x7k2p", "release", Map.of("number", 1)), ApplicationStatus.class));
        Release release = new Release();
        release.setSpec(JSON.convertValue(Map.of("number", 1, "template", spec), ReleaseSpec.class));
        Run run = new Run();
        run.setMetadata(new ObjectMetaBuilder()
                .withNamespace("team")
                .withName("once")
                .withUid("uid")
                .build());
        run.setSpec(RunSpec.of("notes", 1, Task.of(command), RunSpec.RELEASE, null));
        return RunPod.of(run, application, List.of(release), ZONE);
    }

    private static Pod migration() {
        return ((RunPod.Possible) runPod(1, "migrate")).pod();
    }

    private static Pod replica(String node, String phase) {
        return migration()
                .edit()
                .withNewMetadata()
                .withName("replica")
                .withCreationTimestamp(NOW.toString())
                .endMetadata()
                .editSpec()
                .withNodeName(node)
                .endSpec()
                .withNewStatus()
                .withPhase(phase)
                .endStatus()
                .build();
    }

    private static RunPlacement placement(Pod other, NodeLife life, Instant now) {
        return RunPlacement.of(migration(), List.of(other), _ -> life, now);
    }

    @Test
    void aRunMountsTheVolumeOfItsApplicationAsTheSameUser() {
        assertThat(RunPlacement.claims(migration())).containsExactly("notes-data");
        assertThat(migration().getSpec().getContainers().getFirst().getVolumeMounts())
                .extracting(VolumeMount::getMountPath)
                .containsExactly("/data");
        assertThat(ContainerOverrides.user(migration(), "notes")).contains("notes");
    }

    @Test
    void aRunWithoutACommandDoesNotStartASecondServerOnTheVolume() {
        assertThat(runPod(1)).isInstanceOf(RunPod.Impossible.class);
        assertThat(runPod(0)).isInstanceOf(RunPod.Possible.class);
    }

    @Test
    void aRunJoinsTheReplicaThatHasTheVolume() {
        assertThat(placement(replica("node-2", "Running"), NodeLife.READY, NOW))
                .isEqualTo(new RunPlacement.OnNode("node-2"));
    }

    @Test
    void aFinishedPodOrADeadNodeHoldsNoVolume() {
        assertThat(placement(replica("node-2", "Succeeded"), NodeLife.READY, NOW))
                .isEqualTo(new RunPlacement.Anywhere());
        assertThat(placement(replica("node-2", "Running"), NodeLife.DEAD, NOW)).isEqualTo(new RunPlacement.Anywhere());
    }

    @Test
    void aRunWaitsOnlyBrieflyForAReplicaWithoutANode() {
        Pod pending = replica(null, "Pending");
        assertThat(placement(pending, NodeLife.READY, NOW)).isEqualTo(new RunPlacement.Later());
        assertThat(placement(pending, NodeLife.READY, NOW.plus(RunPlacement.SCHEDULING_WAIT)))
                .isEqualTo(new RunPlacement.Anywhere());
    }
}
