// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.container.References;
import net.statemesh.node.state.PodPaths;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What charts ask of volumes, and applications do not. */
class ChartVolumesTest {

    private static final References WORDS = new References() {
        @Override
        public Optional<Map<String, byte[]>> configMap(String name) {
            return Optional.of(Map.of("db-0.conf", "mine".getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public Optional<Map<String, byte[]>> secret(String name) {
            return Optional.empty();
        }
    };

    @TempDir
    Path folder;

    @Test
    void subPathIsMadeOfVariablesAndStaysWithinItsVolume() {
        assertThat(mounted("$(NAME).conf", "db-0")).hasContent("mine");
        assertThatThrownBy(() -> mounted("$(NAME).conf", "")).hasMessageContaining("has no value for NAME");
        assertThatThrownBy(() -> mounted("$(NAME)", "../..")).hasMessageContaining("leads out of its volume");
    }

    @Test
    void hostPathIsMadeOrRefusedAsItsTypeSays() {
        String path = folder.resolve("a/b").toString();
        assertThatThrownBy(() -> HostPaths.reach(new HostPathVolumeSource(path, "Directory")))
                .hasMessageContaining("is not on this node");
        assertThat(HostPaths.reach(new HostPathVolumeSource(path, "DirectoryOrCreate")))
                .isDirectory();
        assertThatThrownBy(() -> HostPaths.reach(new HostPathVolumeSource(path, "FileOrCreate")))
                .hasMessageContaining("a different file type");
    }

    @Test
    void groupGetsAllThatIsInAClaimAndNothingBehindALink() throws IOException {
        Path root = Files.createDirectories(folder.resolve("claim/below")).getParent();
        Path inside = secret(root.resolve("below/data"));
        Path outside = secret(folder.resolve("outside"));
        Files.createSymbolicLink(root.resolve("link"), outside);
        var security = new PodSecurityContextBuilder().withFsGroup((long) (int) Files.getAttribute(root, "unix:gid"));

        ClaimGroup.apply(security.build(), root);
        assertThat(List.of(mode(root) & 02770, mode(inside), mode(outside))).containsExactly(02770, 0660, 0600);

        Path later = secret(root.resolve("later"));
        ClaimGroup.apply(security.withFsGroupChangePolicy("OnRootMismatch").build(), root);
        assertThat(mode(later)).isEqualTo(0600);
    }

    private static Path secret(Path file) throws IOException {
        return Files.createFile(
                file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static int mode(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode") & 07777;
    }

    private Path mounted(String expression, String value) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("p")
                .withUid("u")
                .withNamespace("shop")
                .endMetadata()
                .withNewSpec()
                .addNewVolume()
                .withName("v")
                .withNewConfigMap()
                .withName("words")
                .endConfigMap()
                .endVolume()
                .addNewContainer()
                .withName("c")
                .addNewEnv()
                .withName("NAME")
                .withValue(value)
                .endEnv()
                .withVolumeMounts(new VolumeMountBuilder()
                        .withName("v")
                        .withMountPath("/v")
                        .withSubPathExpr(expression)
                        .build())
                .endContainer()
                .endSpec()
                .build();
        return Path.of(new Volumes(new PodPaths(folder))
                .mounts(pod.getSpec().getContainers().getFirst(), 0, new PodFields(pod, "", "", Map.of()), WORDS)
                .getFirst()
                .getHostPath());
    }
}
