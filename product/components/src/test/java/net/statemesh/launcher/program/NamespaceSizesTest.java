// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.cluster.etcd.NamespaceSizes;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real etcd on loopback, with client certificates and without its JSON gateway, as on a control machine. */
@Tag("machines")
class NamespaceSizesTest {

    private static final String VALUE = "x".repeat(1_000);

    @TempDir
    Path root;

    private Path binaries;
    private final String url = "https://127.0.0.1:" + FreePorts.one();

    @Test
    void objectsOfEveryKindCountForTheirNamespace() throws Exception {
        binaries = new UpstreamInstaller(root.resolve("upstream"), _ -> {})
                .install(
                        ControlVersions.PROGRAMS,
                        Optional.ofNullable(System.getProperty("statemesh.binaries"))
                                .map(Path::of));
        ZoneFolder folder = new ZoneFolder(root);
        new ZonePki(folder, "z", "example.test", url, Clock.systemUTC(), new SecureRandom())
                .ensure(List.of(new ZoneIdentity(
                        "etcd", new Subject("etcd"), Usage.CLIENT_AND_SERVER, List.of(), List.of("127.0.0.1"))));
        Process etcd = new ProcessBuilder(
                        binaries.resolve("etcd").toString(),
                        "--data-dir=" + root.resolve("data"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--enable-grpc-gateway=false",
                        "--max-txn-ops=1000",
                        "--client-cert-auth",
                        "--trusted-ca-file=" + folder.certificate(ZonePki.ZONE_CA),
                        "--cert-file=" + folder.certificate("etcd"),
                        "--key-file=" + folder.key("etcd"))
                .redirectError(root.resolve("log").toFile())
                .start();
        try (NamespaceSizes sizes = new NamespaceSizes(URI.create(url), () -> MutualTls.of(folder, "etcd"))) {
            Map<String, Long> limits = Map.of("shop", 1L, "blog", 1L, "projects", 1L, "large", 1L << 30);
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> sizes.measure(limits).isEmpty());
            write(
                    folder,
                    Stream.concat(
                                    IntStream.range(0, 450).mapToObj(i -> "events/blog/" + i),
                                    Stream.of(
                                            "secrets/shop/a",
                                            "services/specs/shop/a",
                                            "statemesh.net/runs/shop/a",
                                            "statemesh.net/projects/shop",
                                            "namespaces/shop",
                                            "secrets/large/a"))
                            .map(key -> "put /registry/" + key + " " + VALUE)
                            .collect(Collectors.joining("\n")));

            Map<String, Long> used = sizes.measure(limits);
            assertThat(used).containsOnlyKeys("shop", "blog");
            assertThat(used.get("shop")).isBetween(3_000L, 3_200L);
            assertThat(used.get("blog")).isBetween(450_000L, 480_000L);

            write(folder, "del /registry/services/specs/shop/a\nput /registry/secrets/shop/a " + VALUE.repeat(1_000));
            assertThat(sizes.measure(limits).get("shop")).isBetween(1_001_000L, 1_001_200L);
        } finally {
            etcd.destroyForcibly().waitFor();
        }
    }

    private void write(ZoneFolder folder, String operations) throws Exception {
        Process etcdctl = new ProcessBuilder(
                        binaries.resolve("etcdctl").toString(),
                        "--endpoints=" + url,
                        "--command-timeout=1m",
                        "--cacert=" + folder.certificate(ZonePki.ZONE_CA),
                        "--cert=" + folder.certificate("etcd"),
                        "--key=" + folder.key("etcd"),
                        "txn")
                .redirectInput(Files.writeString(root.resolve("txn"), "\n" + operations + "\n\n\n")
                        .toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(etcdctl.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("SUCCESS");
    }
}
