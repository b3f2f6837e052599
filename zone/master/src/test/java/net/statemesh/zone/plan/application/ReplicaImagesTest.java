// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.RollbackSpec;
import org.junit.jupiter.api.Test;

class ReplicaImagesTest {
    private static final String FIRST = "shop@sha256:" + "1".repeat(64);
    private static final String SECOND = "shop@sha256:" + "2".repeat(64);

    private final Fixture zone = new Fixture(1);

    @Test
    void replacementAndRestartRunWhatTheFirstReplicaRan() {
        zone.step();
        Pod first = zone.pods.getFirst();
        serve(FIRST);
        assertThat(zone.pods).as("pinning replaces nothing").containsExactly(first);

        zone.pods.clear();
        zone.step();
        assertThat(newest().getImage()).isEqualTo(FIRST);

        change(spec().toBuilder().restartNonce("again").build());
        assertThat(newest().getImage()).isEqualTo(FIRST);
    }

    @Test
    void newPullGetsNewContentAndARollbackTheOld() {
        zone.step();
        serve(FIRST);
        ApplicationSpec earlier = spec();

        change(earlier.toBuilder()
                .annotations(Map.of(ImagePins.PULL + "web", "2"))
                .build());
        assertThat(newest().getImage()).isEqualTo("shop:1");
        assertThat(newest().getImagePullPolicy()).isEqualTo("Always");
        serve(SECOND);
        assertThat(zone.releases.getLast().getStatus().images()).containsEntry("web", SECOND);

        change(RollbackSpec.of(spec(), earlier));
        assertThat(newest().getImage()).isEqualTo(FIRST);
    }

    @Test
    void digestThatAClientHasResolvedAppliesOnlyToItsTag() {
        Map<String, String> resolved = Map.of(ImagePins.PULL + "web", SECOND.replace("@", ":1@"));

        change(spec().toBuilder().annotations(resolved).build());
        assertThat(newest().getImage()).isEqualTo(SECOND);

        change(spec().mapContainers(container -> container.withImage("shop:2")));
        assertThat(newest().getImage()).isEqualTo("shop:2");
    }

    @Test
    void strangersNodeDoesNotChooseTheContent() {
        zone.isVouched = _ -> false;
        zone.step();
        serve(FIRST);

        assertThat(zone.releases.getLast().getStatus().images()).isEmpty();
    }

    @Test
    void nodeChecksTheVolumesOnlyOfAnImageThatHasNotServed() {
        zone.step();
        assertThat(zone.pods.getLast().getMetadata().getAnnotations()).containsKey(ImageVolumes.COVERED);
        serve(FIRST);

        change(spec().toBuilder().restartNonce("again").build());
        assertThat(zone.pods.getLast().getMetadata().getAnnotations()).doesNotContainKey(ImageVolumes.COVERED);
    }

    @Test
    void kubeletsRefusalNamesThePathAndTheRemedy() {
        zone.step();
        zone.waiting(0, "ImageInspectError", "Failed to inspect image: " + ImageVolumes.sentence(List.of("/rows")));

        Trouble trouble = Diagnosis.of(zone.pods.getFirst()).orElseThrow();
        assertThat(trouble.reason()).isEqualTo(Reason.CONTAINER_NOT_STARTED);
        assertThat(trouble.message()).contains("VOLUME /rows", "scratch");
    }

    @Test
    void readOnlyVolumeReplacesTheReplicaAndIsMountedSo() {
        Function<Boolean, ApplicationSpec> withVolume = readOnly -> spec().toBuilder()
                .volumes(List.of(new Mounts.Volume("data", "/data", null, null, readOnly)))
                .build();
        assertThat(Revision.of(withVolume.apply(true))).isNotEqualTo(Revision.of(withVolume.apply(false)));

        change(withVolume.apply(true));
        assertThat(newest().getVolumeMounts().getFirst().getReadOnly()).isTrue();
    }

    private void serve(String pinned) {
        zone.ready(zone.pods.size() - 1);
        zone.pods.getLast().getStatus().getContainerStatuses().getFirst().setImageID("docker.io/library/" + pinned);
        for (int i = 0; i < 4; i++) {
            zone.step();
            zone.now = zone.now.plusSeconds(10);
        }
    }

    private void change(ApplicationSpec spec) {
        zone.spec(spec).step();
    }

    private ApplicationSpec spec() {
        return zone.application.getSpec();
    }

    private Container newest() {
        return zone.pods.getLast().getSpec().getContainers().getFirst();
    }
}
