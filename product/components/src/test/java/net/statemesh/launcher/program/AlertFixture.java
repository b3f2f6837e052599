// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.SystemNames;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;

/** An API server and a webhook on loopback. The webhook fails at paths that begin with /broken. */
final class AlertFixture implements AutoCloseable {
    final ZoneFolder folder;
    final Parts api = new Parts();
    final KubernetesClient administrator;

    /** Each entry has the path, the status, the name and the subject of an alert. */
    final List<String> received = new CopyOnWriteArrayList<>();

    final SmallHttpServer http;

    AlertFixture(Path root) throws IOException {
        folder = new ZoneFolder(root.resolve("zone"));
        administrator = startApi();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        http = SmallHttpServer.at(address).start(Map.of("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            for (JsonNode alert :
                    Json.standard().readTree(exchange.getRequestBody()).path("alerts")) {
                received.add(String.join(
                                " ",
                                path,
                                alert.path("status").asText(),
                                alert.at("/labels/alertname").asText(),
                                alert.at("/labels/subject").asText())
                        .strip());
            }
            return path.startsWith("/broken")
                    ? Response.text(500, "text/plain", "Cannot POST " + path)
                    : Response.empty(200);
        }));
    }

    String url(String path) {
        return "http://127.0.0.1:" + http.address().getPort() + path;
    }

    private KubernetesClient startApi() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(
                "zone", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        AlternativeNames loopback = new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1")));
        Identity identity = authority.issue(
                new Subject("admin", "system:masters"), loopback, Usage.CLIENT_AND_SERVER, Duration.ofDays(1));
        Path ca = folder.certificate(ZonePki.ZONE_CA);
        Path certificate = folder.certificate("admin");
        Path key = folder.key("admin");
        Files.createDirectories(folder.pki());
        authority.store(ca, folder.key(ZonePki.ZONE_CA));
        identity.store(certificate, key);
        String address = "127.0.0.1:" + FreePorts.one();
        identity.store(folder.certificate(Prometheus.NAME), folder.key(Prometheus.NAME));
        api.keep(ApiServer.start(new ApiServerConfig(
                folder.master(),
                List.of(address),
                certificate,
                key,
                ca,
                certificate,
                key,
                ca,
                new NodeLabels(List.of(), List.of()))));
        KubernetesClient client = api.keep(RoleClient.of("https://" + address, folder.pki(), "admin"));
        for (String name : List.of(SystemNames.NAMESPACE, GrantRoles.NAMESPACE)) {
            client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .serverSideApply();
        }
        return client;
    }

    @Override
    public void close() {
        http.close();
        api.close();
    }
}
