// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MountValidationTest {
    private static List<String> mistakes(int replicas, String volumePath, String size, Mounts.File... files) {
        ApplicationSpec spec = ApplicationSpec.of(ContainerSpec.of("db", "db:1"))
                .replicas(replicas)
                .volumes(List.of(new Mounts.Volume("data", volumePath, new Quantity(size), null, false)))
                .files(List.of(files))
                .build();
        return ApplicationValidation.check(
                        "db",
                        spec,
                        new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, ""),
                        HostOwners.UNKNOWN)
                .stream()
                .map(Violation::field)
                .toList();
    }

    private static Mounts.File file(String path, boolean live) {
        return new Mounts.File(path, "", null, null, live);
    }

    @Test
    void filesMayLieOnAVolumeAndLiveOnesShareAFolder() {
        assertThat(mistakes(
                        1,
                        "/data",
                        "1Gi",
                        file("/data/.env", false),
                        file("/etc/app/a", true),
                        file("/etc/app/b", true)))
                .isEmpty();
    }

    @Test
    void volumeAtTwoPathsIsRefusedUnderItsOwnName() {
        ApplicationSpec spec = ApplicationSpec.of(ContainerSpec.of("db", "db:1"))
                .volumes(Stream.of("/a", "/b")
                        .map(path -> new Mounts.Volume("data", path, new Quantity("1Gi"), null, false))
                        .toList())
                .build();
        Violations violations = new Violations();

        new MountValidation(violations).check("db", spec);

        assertThat(violations.list().getFirst().sentence()).contains("is 'data'", "give each path a volume of its own");
    }

    @Test
    void secondReplicaAndASizeWithoutAUnitAreRefused() {
        assertThat(mistakes(2, "/data", "10")).containsExactly("spec.replicas", "spec.volumes[0].size");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "data", "/data/", "/a/../b", "/a//b", "/a/.", "/a:b"})
    void pathHasOneSpelling(String path) {
        assertThat(mistakes(1, path, "1Gi")).containsExactly("spec.volumes[0].path");
    }

    @Test
    void folderOfLiveFilesHoldsNothingElse() {
        assertThat(mistakes(1, "/app/data", "1Gi", file("/app/a", true), file("/app/b", false)))
                .containsExactly("spec.files[0].path", "spec.files[1].path");
    }

    @Test
    void filesAreSmallAndHaveOneContent() {
        assertThat(mistakes(
                        1,
                        "/data",
                        "1Gi",
                        new Mounts.File("/a", "", "?", null, false),
                        new Mounts.File("/b", "x".repeat(Mounts.MAX_FILES_BYTES + 1), null, null, false)))
                .containsExactly("spec.files[0]", "spec.files[0].base64", "spec.files");
    }
}
