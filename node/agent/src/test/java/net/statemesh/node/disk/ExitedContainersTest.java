// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitedContainersTest {
    private static final Map<String, Long> WRITABLE = Map.of("init", 1L, "previous", 20L, "current", 300L);

    @TempDir
    Path logs;

    @ParameterizedTest
    @CsvSource({"Running, running, 21", "Succeeded, terminated, 4321"})
    void countsWhatTheKubeletLeavesOut(String phase, String state, long expected) throws IOException {
        Files.write(Files.createDirectories(logs.resolve("shop_job_1/main")).resolve("0.log"), new byte[4_000]);
        Pod pod = new KubernetesSerialization().unmarshal("""
                metadata: {namespace: shop, name: job, uid: '1'}
                status:
                  phase: %s
                  initContainerStatuses: [{state: {terminated: {containerID: 'containerd://init'}}}]
                  containerStatuses:
                  - state: {%s: {containerID: 'containerd://current'}}
                    lastState: {terminated: {containerID: 'containerd://previous'}}
                  - state: {terminated: {reason: ContainerStatusUnknown}}
                """.formatted(phase, state), Pod.class);

        assertThat(ExitedContainers.measure(List.of(pod), WRITABLE, logs)).isEqualTo(Map.of("1", expected));
    }
}
