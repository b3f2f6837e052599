// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.container.References;
import net.statemesh.node.state.PodPaths;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumesTest {
    private static final Map<String, Quantity> NODE = Map.of("memory", new Quantity("4Gi"));

    @TempDir
    Path state;

    private final Map<String, Map<String, byte[]>> configMaps = new HashMap<>();
    private final References references = new References() {
        @Override
        public Optional<Map<String, byte[]>> configMap(String name) {
            return Optional.ofNullable(configMaps.get(name));
        }

        @Override
        public Optional<Map<String, byte[]>> secret(String name) {
            return Optional.empty();
        }
    };
    private Volumes volumes;

    @BeforeEach
    void open() {
        volumes = new Volumes(new PodPaths(state));
    }

    @Test
    void mountedFilesFollowTheirObjectsAndThoseOfASubPathDoNot() throws IOException {
        configMaps.put("words", Map.of("word", bytes("before"), "old", bytes("x")));
        var mounts = volumes.mounts(pod().getSpec().getContainers().getFirst(), 0, fields(pod()), references);
        Path mounted = Path.of(mounts.get(0).getHostPath());
        Path one = Path.of(mounts.get(1).getHostPath()).toRealPath();
        assertThat(one).hasContent("before");
        assertThat(mounted.resolve("extra")).doesNotExist();

        configMaps.put("words", Map.of("word", bytes("after")));
        configMaps.put("later", Map.of("extra", bytes("it came")));
        try (var open = Files.newInputStream(one)) {
            volumes.refresh(fields(pod()), references);
            assertThat(open.readAllBytes()).isEqualTo(bytes("before"));
        }
        assertThat(mounted.resolve("word")).hasContent("after");
        assertThat(mounted.resolve("old")).doesNotExist();
        assertThat(mounted.resolve("extra")).hasContent("it came");
    }

    @Test
    void fieldsOfThePodAreFollowedToo() {
        configMaps.put("words", Map.of("word", bytes("x")));
        volumes.mounts(pod().getSpec().getContainers().getFirst(), 0, fields(pod()), references);
        Pod changed = new PodBuilder(pod())
                .editMetadata()
                .addToLabels("track", "canary")
                .endMetadata()
                .build();
        volumes.refresh(fields(changed), references);
        assertThat(new PodPaths(state).volume("a", "fields").resolve("labels")).hasContent("track=\"canary\"");
    }

    @Test
    void filesStayWhenTheirObjectIsGone() {
        configMaps.put("words", Map.of("word", bytes("before")));
        volumes.mounts(pod().getSpec().getContainers().getFirst(), 0, fields(pod()), references);
        configMaps.clear();
        assertThatThrownBy(() -> volumes.refresh(fields(pod()), references))
                .isInstanceOfSatisfying(
                        StateMeshException.class, e -> assertThat(e.sentence()).isEqualTo("ConfigMap words not found"));
        assertThat(new PodPaths(state).volume("a", "words").resolve("word")).hasContent("before");
    }

    @Test
    void fileWithinAFileIsNamed() {
        configMaps.put("words", Map.of("word", bytes("x"), "word/deep", bytes("y")));
        assertThatThrownBy(
                        () -> volumes.mounts(pod().getSpec().getContainers().getFirst(), 0, fields(pod()), references))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.sentence()).contains("'word'").contains("'word/deep'"));
    }

    @Test
    void newFilesInAnEmptyDirBelongToTheGroupOfThePod() throws IOException {
        long group = (int) Files.getAttribute(state, "unix:gid");
        Pod pod = new PodBuilder(pod())
                .editSpec()
                .withNewSecurityContext()
                .withFsGroup(group)
                .endSecurityContext()
                .endSpec()
                .build();
        configMaps.put("words", Map.of("word", bytes("before")));
        volumes.mounts(pod.getSpec().getContainers().getFirst(), 0, fields(pod), references);
        Path work = new PodPaths(state).volume("a", "work");
        assertThat((int) Files.getAttribute(work, "unix:mode") & 07777).isEqualTo(02777);
    }

    @Test
    void emptyDirInMemoryMayTakeWhatItsPodMay() {
        EmptyDirVolumeSource source = new EmptyDirVolumeSource("Memory", null, null);
        assertThat(MemorySize.of(source, fields(pod()))).isEqualTo(4L << 30);
        Pod limited = new PodBuilder(pod())
                .editSpec()
                .editFirstContainer()
                .withNewResources()
                .withLimits(Map.of("memory", new Quantity("200Mi")))
                .endResources()
                .endContainer()
                .endSpec()
                .build();
        assertThat(MemorySize.of(source, fields(limited))).isEqualTo(200L << 20);
        source.setSizeLimit(new Quantity("1Mi"));
        assertThat(MemorySize.of(source, fields(limited))).isEqualTo(1L << 20);
    }

    private static PodFields fields(Pod pod) {
        return new PodFields(pod, "10.64.1.2", "10.64.0.11", NODE);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** With all files of the ConfigMap "words" and of "later", which need not be there, in one volume. */
    private static Pod pod() {
        return new PodBuilder()
                .withNewMetadata()
                .withName("a")
                .withUid("a")
                .withNamespace("default")
                .endMetadata()
                .withNewSpec()
                .addNewVolume()
                .withName("words")
                .withNewProjected()
                .addNewSource()
                .withNewConfigMap()
                .withName("words")
                .endConfigMap()
                .endSource()
                .addNewSource()
                .withNewConfigMap()
                .withName("later")
                .withOptional(true)
                .endConfigMap()
                .endSource()
                .endProjected()
                .endVolume()
                .addNewVolume()
                .withName("fields")
                .withNewDownwardAPI()
                .addNewItem()
                .withPath("labels")
                .withNewFieldRef()
                .withFieldPath("metadata.labels")
                .endFieldRef()
                .endItem()
                .endDownwardAPI()
                .endVolume()
                .addNewVolume()
                .withName("work")
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .addNewContainer()
                .withName("main")
                .addNewVolumeMount()
                .withName("words")
                .withMountPath("/words")
                .endVolumeMount()
                .addNewVolumeMount()
                .withName("words")
                .withMountPath("/word")
                .withSubPath("word")
                .endVolumeMount()
                .addNewVolumeMount()
                .withName("fields")
                .withMountPath("/fields")
                .endVolumeMount()
                .addNewVolumeMount()
                .withName("work")
                .withMountPath("/work")
                .endVolumeMount()
                .endContainer()
                .endSpec()
                .build();
    }
}
