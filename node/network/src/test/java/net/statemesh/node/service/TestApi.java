// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.Parts;

/** An embedded API server on loopback, which the node reaches through a relay in its own namespace. */
final class TestApi implements AutoCloseable {
    static final int RELAY_PORT = 6443;
    private static final Duration VALID = Duration.ofDays(1);

    final KubernetesClient client;
    volatile boolean acceptsNode = true;

    private final Parts parts = new Parts();
    private final Path folder;
    private final int port;
    private final CertificateAuthority ca =
            CertificateAuthority.create("test", List.of(), VALID, Clock.systemUTC(), new SecureRandom());

    TestApi(Path folder, NetworkNamespace node) throws IOException {
        this.folder = folder;
        Path authority = folder.resolve("ca.crt");
        PemFiles.publishCertificates(authority, List.of(ca.certificate()));
        issue("admin", new Subject("admin", "system:masters"));
        issueNodeCertificate();
        Path certificate = folder.resolve("admin.crt");
        Path key = folder.resolve("admin.key");
        ApiServer server = parts.keep(ApiServer.start(new ApiServerConfig(
                        folder.resolve("api"),
                        List.of("127.0.0.1:0"),
                        certificate,
                        key,
                        authority,
                        certificate,
                        key,
                        authority,
                        new NodeLabels(List.of(), List.of()))
                .withServiceAddresses(ZoneAddresses.DEFAULT.services())));
        client = parts.keep(new KubernetesClientBuilder()
                .withConfig(access(folder, "admin", server.port()))
                .build());
        port = server.port();
        relayFrom(node);
    }

    void relayFrom(NetworkNamespace machine) {
        parts.keep(Sockets.serve(machine, RELAY_PORT, from -> {
            if (acceptsNode) {
                try (Socket to = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    Sockets.handle(to, _ -> from.getInputStream().transferTo(to.getOutputStream()));
                    to.getInputStream().transferTo(from.getOutputStream());
                }
            }
        }));
    }

    void issueNodeCertificate() {
        issue("node", new Subject("system:node:node-1", "system:nodes"));
    }

    void issue(String name, Subject subject) {
        ca.issue(
                        subject,
                        new AlternativeNames(List.of(), List.of(InetAddress.getLoopbackAddress())),
                        Usage.CLIENT_AND_SERVER,
                        VALID)
                .store(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    HasMetadata create(String yaml) {
        return client.resource(yaml).inNamespace("default").create();
    }

    static Config access(Path folder, String name, int port) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + port)
                .withCaCertFile(folder + "/ca.crt")
                .withClientCertFile(folder + "/" + name + ".crt")
                .withClientKeyFile(folder + "/" + name + ".key")
                .withClientKeyAlgo("EC")
                .build();
    }

    @Override
    public void close() {
        parts.close();
    }
}
