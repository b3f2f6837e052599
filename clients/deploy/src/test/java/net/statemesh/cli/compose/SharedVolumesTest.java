// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;
import org.junit.jupiter.api.Test;

class SharedVolumesTest {
    private static final String A = "a: {image: a, volumes: ['media:/media']}";
    private static final String B = "b: {image: b, volumes: ['media:/media']}";
    private static final Mounts.Shared MEDIA = new Mounts.Shared("shop-media", "/media", false);

    @Test
    void volumeOfOneReplicaStaysAVolume() {
        ApplicationSpec spec = specOfA(A + ", b: {image: b, profiles: [debug], volumes: ['media:/media']}", "{}");

        assertThat(spec.volumes()).hasSize(1);
        assertThat(spec.shared()).isEmpty();
    }

    @Test
    void readOnlyVolumeStaysReadOnly() {
        assertThat(specOfA("a: {image: a, volumes: ['media:/media:ro']}", "{}").volumes())
                .extracting(Mounts.Volume::readOnly)
                .containsExactly(true);
    }

    @Test
    void volumeOfSeveralReplicasBecomesAFileSystem() {
        ApplicationSpec spec = specOfA("a: {image: a, scale: 3, volumes: ['media:/media']}", "{}");

        assertThat(spec.shared()).containsExactly(MEDIA);
        assertThat(spec.volumes()).isEmpty();
    }

    @Test
    void deployingOneServiceGivesItTheSameFileSystem() {
        Stack stack = folder(A + ", " + B, "{}").translate(List.of(), "a");

        assertThat(ProjectFolder.workload(stack, "a").spec().shared()).containsExactly(MEDIA);
    }

    @Test
    void externalVolumeNamesAnExistingFileSystem() {
        assertThat(specOfA(A, "{external: true, name: photos, x-statemesh: {shared: true}}")
                        .shared())
                .containsExactly(new Mounts.Shared("photos", "/media", false));
    }

    @Test
    void volumeThatMustNotBeSharedIsRefusedForASecondService() {
        assertThat(folder(A + ", " + B, "{x-statemesh: {shared: false}}").stops())
                .singleElement()
                .asString()
                .contains("services.b.volumes[0]: 'a' has this volume");
    }

    @Test
    void deployedServiceIsNotPartedFromItsData() {
        Workload alone = ProjectFolder.workload(folder(A, "{}").stack(), "a");
        Workload sharing = ProjectFolder.workload(folder(A + ", " + B, "{}").stack(), "a");

        assertThat(ChangedSharing.of(sharing, alone.spec())).get().asString().contains("on the volume 'a-media'");
        assertThat(ChangedSharing.of(alone, sharing.spec())).get().asString().contains("{shared: true}");
        assertThat(ChangedSharing.of(sharing, sharing.spec())).isEmpty();
    }

    private static ApplicationSpec specOfA(String services, String volume) {
        return ProjectFolder.workload(folder(services, volume).stack(), "a").spec();
    }

    private static ProjectFolder folder(String services, String volume) {
        return ProjectFolder.of("services: {" + services + "}\nvolumes: {media: " + volume + "}");
    }
}
