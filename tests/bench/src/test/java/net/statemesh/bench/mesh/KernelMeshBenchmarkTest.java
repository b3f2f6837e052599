// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import net.statemesh.bench.Figures;
import net.statemesh.mesh.membership.MeshJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KernelMeshBenchmarkTest {
    private static final String SAMPLES = """
            mesh round-trip 9 0.5 0.75\s
            plain-wireguard round-trip 0.5
            bare-link round-trip 0.25
            mesh throughput 90000e-3
            mesh throughput 70000e-3
            mesh throughput 80000e-3
            plain-wireguard throughput 100000e-3
            bare-link throughput 800000e-3
            mesh throughput-at-10-mbit 9000e-3
            plain-wireguard throughput-at-10-mbit 9000e-3
            bare-link throughput-at-10-mbit 10000e-3
            """;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Figures out = new Figures(new PrintStream(printed, true, StandardCharsets.UTF_8));

    @Test
    void comparesTheMediansOfTheRounds() throws IOException {
        KernelMeshBenchmark.report(out, SAMPLES);

        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .contains(
                        "kernel-mesh-round-trip-added-to-plain-wireguard 0.250 ms",
                        "kernel-mesh-round-trip-added-to-bare-link 0.500 ms",
                        "kernel-mesh-throughput-min 70 Mbit/s",
                        "kernel-mesh-throughput-to-plain-wireguard-ratio 0.800 x",
                        "kernel-mesh-throughput-to-bare-link-ratio 0.100 x",
                        "kernel-mesh-throughput-at-10-mbit-to-bare-link-ratio 0.900 x");
    }

    @Test
    void failsWhenAPathHasNoSamples() {
        assertThatIOException()
                .isThrownBy(() -> KernelMeshBenchmark.report(out, SAMPLES.replace("bare-link", "other")))
                .withMessageContaining("bare-link");
    }

    @Test
    void theJarAloneCanInitializeTheJsonOfTheMesh(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("mesh.jar");
        MeshJar.write(jar);

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            assertThat(Class.forName(MeshJson.class.getName(), true, loader).getClassLoader())
                    .isSameAs(loader);
        }
    }
}
