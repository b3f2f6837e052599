// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import net.statemesh.cli.Commands;
import net.statemesh.cli.Environment;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.daemon.StatusPages;
import net.statemesh.ingress.limit.ApplicationUsage;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.prometheus.ApplicationMetrics;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Prometheus, API server and CLI on loopback. Only the pod metrics are made up. It needs root. */
@Tag("acceptance")
class MetricsHistoryTest {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String POD = """
    {"metadata": {"namespace": "%s", "labels": {"statemesh.net/application": "web"}},
     "containers": [{"usage": {"cpu": "125000000n", "memory": "32768Ki"}}]}
    """;

    private final Parts parts = new Parts();
    private final ApplicationUsage router = new ApplicationUsage();

    @TempDir
    Path root;

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void aProjectSeesOnlyItsOwnHistory() throws Exception {
        ZoneFolder folder = new ZoneFolder(root);
        Prometheus prometheus = new Prometheus(folder);
        startApi(folder, prometheus);
        int port = startSources();
        KubernetesClient pods = parts.keep(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + port)
                        .withNamespace("default")
                        .build())
                .build());
        parts.keep(new ApplicationMetrics(pods, () -> true, port).serve(prometheus, LOOPBACK));
        prometheus.writeFiles(LOOPBACK, List.of(LOOPBACK));
        Process process = new ProcessBuilder(prometheus.command(LOOPBACK))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        parts.keep((AutoCloseable) () -> process.destroyForcibly().waitFor());
        assertThat(run("deploy", "web", "--image", "web:1", "--no-wait")).contains("created");

        await().pollInterval(Duration.ofSeconds(15))
                .atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> {
                    IntStream.range(0, 100).forEach(_ -> router.count("default/web", "web-a", 200, 1));
                    IntStream.range(0, 100).forEach(_ -> router.count("other/web", "web-a", 503, 1));
                    assertThat(run("apps", "metrics", "web", "--since", "5m"))
                            .containsPattern("CPU +250m +250m +█")
                            .containsPattern("Memory +64 MiB")
                            .containsPattern("Requests .*█")
                            .containsPattern("Errors +0.00/s +0.00/s");
                });

        assertThat(process.info().user()).contains("prometheus");
        SSLContext node = MutualTls.of(folder, "node-1");
        SSLContext anonymous = ClientTls.context(Files.readString(folder.certificate(ZonePki.ZONE_CA)), null, null);
        assertThat(status(anonymous, RegistryTokens.PORT, "/history/default/web/60"))
                .isEqualTo(401);
        assertThat(status(node, RegistryTokens.PORT, "/history/default/web/60")).isEqualTo(403);
        assertThat(status(node, RegistryTokens.PORT, "/history/default/web%22%7D/60"))
                .isEqualTo(400);
        assertThat(status(node, ApplicationMetrics.PORT, "/metrics")).isEqualTo(403);
        assertThatThrownBy(() -> status(node, Prometheus.PORT, "/-/ready")).isInstanceOf(IOException.class);
    }

    private void startApi(ZoneFolder folder, Prometheus prometheus) throws IOException {
        ZoneRecord zone = new ZoneRecord(
                "z",
                "statemesh.localhost",
                8443,
                8080,
                FreePorts.one(),
                64,
                "127.0.0.1:" + FreePorts.one(),
                new NetworkPlan(64, 1).nodes(),
                List.of());
        Site site = new Site(folder, zone);
        prometheus.enableIfAvailable(true, _ -> {});
        assertThat(prometheus.isEnabled())
                .as("the package prometheus is installed")
                .isTrue();
        ZonePki pki = new ZonePki(folder, zone, Clock.systemUTC(), new SecureRandom());
        pki.ensure(Programs.identities(site));
        pki.ensure(prometheus.withIdentity(LOOPBACK, List.of()));
        Programs.writeFiles(site);
        site.storeKubeconfig("admin", zone.apiUrl(), folder.kubeconfig());
        MasterFile written =
                JsonFile.read(MasterProgram.config(folder), MasterFile.class).orElseThrow();
        MasterFile file =
                new MasterFile(written.stateFolder(), written.listen().subList(0, 1), written.pki(), written.zone());
        parts.keep(EmbeddedApi.start(file, folder.pki()));
        EmbeddedApi.install(zone.apiUrl(), folder.pki(), file, Programs.manifests(site));
        parts.keep(new RegistryTokens(
                folder,
                "api-server",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), RegistryTokens.PORT),
                zone.apiUrl(),
                zone.registry()));
    }

    private int startSources() throws IOException {
        String pods = Stream.of("default", "default", "other")
                .map(POD::formatted)
                .collect(Collectors.joining(",", "{\"items\":[", "]}"));
        return parts.keep(StatusPages.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Map.of(
                                "/metrics/applications", () -> StatusPages.Page.verdict(true, router.metrics()),
                                "/apis/metrics.k8s.io/v1beta1/pods",
                                        () -> new StatusPages.Page(200, "application/json", pods))))
                .address()
                .getPort();
    }

    private String run(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(output, true, StandardCharsets.UTF_8);
        ZoneContext.useZone(root.resolve("home"), root);
        Commands.run(
                new Environment(
                        Map.of(), root.resolve("home"), InputStream.nullInputStream(), both, both, false, false, false),
                List.of(),
                arguments);
        return output.toString(StandardCharsets.UTF_8);
    }

    private static int status(SSLContext tls, int port, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder().sslContext(tls).build()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
