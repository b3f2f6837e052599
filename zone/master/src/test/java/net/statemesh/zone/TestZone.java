// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.zone.election.NodeSetSource;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.install.ZoneInstaller;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A real API server, installed as a launcher does it, a master with its own rights only, and nodes run by {@link FakeKubelet}. */
public final class TestZone implements PlayedZone, AutoCloseable {
    public static final ZoneSettings SETTINGS =
            new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, "127.0.0.1:5000");

    private final Path folder;
    private final CertificateAuthority authority;
    private final ApiServer server;
    private final FakeKubelet kubelet;
    private Master master;
    private KubernetesClient masterClient;
    private final KubernetesClient admin;

    /** What masters hear when the zone's settings name a chain. */
    volatile NodeSetSource chain = (settings, keys) -> Optional.empty();

    private TestZone(Path folder) {
        this.folder = folder;
        this.authority = CertificateAuthority.create(
                "test", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        authority.store(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        issue(
                "server",
                new Subject("kube"),
                Usage.SERVER,
                new AlternativeNames(List.of("localhost"), List.of(InetAddress.getLoopbackAddress())));
        issue("kubelet-client", new Subject("statemesh:api-server"), Usage.CLIENT, AlternativeNames.NONE);
        issue("admin", new Subject("admin", "system:masters"), Usage.CLIENT, AlternativeNames.NONE);
        issue(
                "master",
                new Subject("statemesh:master", SystemNames.MASTERS_GROUP),
                Usage.CLIENT,
                AlternativeNames.NONE);
        this.server = startServer();
        this.admin = client("admin");
        new ZoneInstaller(admin).onOwnEngine().install(SETTINGS);
        this.kubelet = new FakeKubelet(client("admin"));
    }

    public static TestZone start(Path folder) {
        TestZone zone = new TestZone(folder);
        zone.startMaster();
        return zone;
    }

    /** For tests that run a part of a master themselves. */
    public static TestZone withoutMaster(Path folder) {
        return new TestZone(folder);
    }

    @Override
    public KubernetesClient admin() {
        return admin;
    }

    public static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(25))
                .ignoreExceptions();
    }

    /** As if the process had been killed: writes in progress may or may not arrive. */
    void killMaster() {
        if (master != null) {
            master.abandon();
            masterClient.close();
            master = null;
        }
    }

    void startMaster() {
        masterClient = client("master");
        master = Master.start(
                masterClient,
                MasterConfig.oneOfSeveral("statemesh:master")
                        .asOnlyScheduler()
                        .providing((name, _) -> new ServiceImages.Ready(name + ":1"))
                        .following((settings, keys) -> chain.read(settings, keys)));
    }

    /** From now on nothing happens on this node any more. */
    public void killNode(String name) {
        kubelet.die(name);
    }

    @Override
    public FakeKubelet kubelet() {
        return kubelet;
    }

    /** With a master, the node renews its lease from now on; without, the test does. */
    @Override
    public Node addNode(String name, String cpu) {
        if (master != null) {
            kubelet.live(name);
        }
        return PlayedZone.super.addNode(name, cpu);
    }

    private ApiServer startServer() {
        try {
            return ApiServer.start(new ApiServerConfig(
                            folder.resolve("data"),
                            List.of("127.0.0.1:0"),
                            folder.resolve("server.crt"),
                            folder.resolve("server.key"),
                            folder.resolve("ca.crt"),
                            folder.resolve("kubelet-client.crt"),
                            folder.resolve("kubelet-client.key"),
                            folder.resolve("ca.crt"),
                            new NodeLabels(Labels.GIVEN_TO_NODES, Labels.SAID_ONCE_BY_NODES))
                    .withServiceAddresses(Ipv4Range.of("10.64.192.0/18")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void issue(String file, Subject subject, Usage usage, AlternativeNames names) {
        Identity identity = authority.issue(subject, names, usage, Duration.ofHours(12));
        identity.store(folder.resolve(file + ".crt"), folder.resolve(file + ".key"));
    }

    /** With the rights of a master; the caller closes it. */
    KubernetesClient masterClient() {
        return client("master");
    }

    private KubernetesClient client(String user) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + server.port())
                .withCaCertFile(folder.resolve("ca.crt").toString())
                .withClientCertFile(folder.resolve(user + ".crt").toString())
                .withClientKeyFile(folder.resolve(user + ".key").toString())
                .withClientKeyAlgo("EC")
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    @Override
    public void close() {
        killMaster();
        kubelet.close();
        admin.close();
        server.close();
    }
}
