// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.lab;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.crd.Definitions;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.gateway.kube.RegionRoles;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.Parts;

/** A zone's API server in this JVM. The lab's machines reach it through a Unix socket. */
final class LabApi implements AutoCloseable {
    static final int RELAY_PORT = 6443;
    private static final int TIMEOUT_MILLIS = 300_000;
    private static final Duration VALID = Duration.ofDays(1);

    final KubernetesClient client;
    private final Parts parts = new Parts();
    private final Path folder;
    private final int port;
    private Process relay;

    LabApi(Path folder, String zone, ZoneAddresses addresses) throws IOException {
        this.folder = folder;
        CertificateAuthority ca =
                CertificateAuthority.create(zone, List.of(), VALID, Clock.systemUTC(), new SecureRandom());
        Path authority = folder.resolve("ca.crt");
        PemFiles.publishCertificates(authority, List.of(ca.certificate()));
        Map.of(
                        "admin",
                        new Subject("admin", "system:masters"),
                        "node",
                        new Subject("system:node:node", "system:nodes"),
                        "control",
                        new Subject(RegionRoles.GROUP, RegionRoles.GROUP))
                .forEach((name, subject) -> ca.issue(
                                subject,
                                new AlternativeNames(List.of(), List.of(InetAddress.getLoopbackAddress())),
                                Usage.CLIENT_AND_SERVER,
                                VALID)
                        .store(folder.resolve(name + ".crt"), folder.resolve(name + ".key")));
        Path certificate = folder.resolve("admin.crt");
        Path key = folder.resolve("admin.key");
        port = parts.keep(ApiServer.start(new ApiServerConfig(
                                folder.resolve("api"),
                                List.of("127.0.0.1:0"),
                                certificate,
                                key,
                                authority,
                                certificate,
                                key,
                                authority,
                                new NodeLabels(List.of(), List.of()))
                        .withServiceAddresses(addresses.services())))
                .port();
        client = parts.keep(new KubernetesClientBuilder()
                .withConfig(access(folder, "admin", port))
                .build());
        Definitions.all().stream()
                .filter(kind -> kind.getMetadata().getName().matches("(applications|projects)[.].*"))
                .forEach(kind -> client.resource(kind).create());
        Stream.of(SystemNames.NAMESPACE, CertificateSecrets.NAMESPACE).forEach(this::namespace);
        client.resource(new ZoneSettings(zone, LabZone.DOMAIN, 443, 80, "registry:5000").toConfigMap())
                .create();
        RegionRoles.install(client, LabZone.REGION, LabZone.DOMAIN);
        connect();
    }

    void namespace(String name) {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    void connect() throws IOException {
        relay = new ProcessBuilder(
                        "socat",
                        "UNIX-LISTEN:" + folder + "/api.sock,fork,unlink-early,backlog=64",
                        "TCP:127.0.0.1:" + port)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    void disconnect() {
        Stream.concat(Stream.of(relay.toHandle()), relay.descendants())
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }

    static Config access(Path folder, String identity, int port) {
        String files = folder.resolve(identity).toString();
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + port)
                .withCaCertFile(folder + "/ca.crt")
                .withClientCertFile(files + ".crt")
                .withClientKeyFile(files + ".key")
                .withClientKeyAlgo("EC")
                .withConnectionTimeout(TIMEOUT_MILLIS)
                .withRequestTimeout(TIMEOUT_MILLIS)
                .build();
    }

    @Override
    public void close() {
        disconnect();
        parts.close();
    }
}
