// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.health.HealthDocument;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.url.PublicRequest;
import net.statemesh.contract.StateMeshCommand;
import net.statemesh.contract.engine.Engine;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.Router;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.zone.FakeKubelet;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.PlayedZone;
import net.statemesh.zone.health.TestMember;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.install.ZoneInstaller;
import net.statemesh.zone.plan.application.Action;
import org.jspecify.annotations.Nullable;

/** A zone with a real master and a real router, each with its own identity and no other rights, on nodes that are played. */
final class PlayedCloud implements PlayedZone, AutoCloseable {
    static final String MASTER = "statemesh:master";
    static final String ROUTER = "statemesh:ingress";
    private static final ZoneSettings SETTINGS =
            new ZoneSettings("played", "statemesh.localhost", 8443, 8080, "127.0.0.1:5000", "", "http://127.0.0.1:1");

    private final Engine engine;
    private final Path folder;
    private final KubernetesClient admin;
    private final KubernetesClient masterClient;
    private final FakeKubelet kubelet;
    private final Map<String, TestMember> members = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final Watch healthSecrets;
    private @Nullable Master master;
    private @Nullable Router router;

    PlayedCloud(Engine engine, Path folder) {
        this.engine = engine;
        this.folder = folder;
        this.admin = engine.fabric8("admin", "system:masters");
        this.masterClient = engine.fabric8(MASTER, SystemNames.MASTERS_GROUP);
        new ZoneInstaller(admin).install(SETTINGS);
        this.kubelet = new FakeKubelet(engine.fabric8("kubelets", "system:masters"));
        this.healthSecrets = admin.secrets().inNamespace(SystemNames.NAMESPACE).watch(new Watcher<>() {
            @Override
            public void eventReceived(Action action, Secret secret) {
                members.entrySet().stream()
                        .filter(member -> HealthDocument.secretName(member.getKey())
                                .equals(secret.getMetadata().getName()))
                        .filter(member -> action != Action.DELETED)
                        .forEach(member -> member.getValue().follow(secret));
            }

            @Override
            public void onClose(WatcherException cause) {
                // the test is over
            }
        });
    }

    void startMaster() {
        InetSocketAddress heartbeats = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        master = Master.start(
                masterClient,
                new MasterConfig(MASTER, "master-" + System.nanoTime(), heartbeats, "member:1")
                        .following(PlayedCloud::electAll)
                        .providing((name, _) -> new ServiceImages.Ready(name + ":1")));
        master.ready().join();
    }

    private static Optional<NodeSet> electAll(ZoneSettings zone, Map<String, String> nodeKeys) {
        Seat seat = new Seat(Seat.State.ELECTED, 1, "played");
        return Optional.of(new NodeSet(
                1, Instant.EPOCH, nodeKeys.keySet().stream().collect(Collectors.toMap(node -> node, node -> seat))));
    }

    void stopMaster() {
        Objects.requireNonNull(master).close();
        master = null;
    }

    void startRouter() {
        Path home = home(ROUTER, SystemNames.INGRESS_GROUP);
        Path certificate = home.resolve("public-ca.crt");
        Path key = home.resolve("public-ca.key");
        engine.users().authority().store(certificate, key);
        router = Router.start(new RouterConfig(
                home.resolve("kubeconfig"),
                List.of("127.0.0.1:0"),
                List.of(),
                List.of(),
                null,
                certificate,
                key,
                home.resolve("state"),
                null,
                1,
                Limits.DEFAULTS));
    }

    /** The status with which the router answers for a host. */
    int askRouter(String host) throws IOException, GeneralSecurityException {
        String authority = Files.readString(folder.resolve(ROUTER).resolve("public-ca.crt"));
        URI url = URI.create("https://" + host + ":"
                + Objects.requireNonNull(router).httpsAddresses().getFirst().getPort());
        return PublicRequest.local(ClientTls.context(authority, null, null), url)
                .send()
                .status();
    }

    /** What a person types who has a kubeconfig of this user. */
    StateMeshCommand commands(String user, String... groups) {
        Path home = home(user, groups);
        return new StateMeshCommand(home, Map.of("STATEMESH_DATA", home.toString()));
    }

    /** Home of a user, which is his folder of the zone as well. */
    Path home(String user, String... groups) {
        try {
            Path home = Files.createDirectories(folder.resolve(user));
            engine.kubeconfig(user, groups).store(home.resolve("kubeconfig"));
            return home;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A node that sends heartbeats. */
    void addHeardNode(String name) {
        TestMember member = new TestMember(0, 1);
        members.put(name, member);
        ports.put(name, member.port());
        addNode(name, "4");
        await().until(
                        () -> admin.nodes()
                                .withName(name)
                                .editStatus(node -> new NodeBuilder(node)
                                        .editStatus()
                                        .withNewDaemonEndpoints()
                                        .withNewKubeletEndpoint(member.port())
                                        .endDaemonEndpoints()
                                        .addNewAddress("127.0.0.1", "InternalIP")
                                        .endStatus()
                                        .build()),
                        Objects::nonNull);
        kubelet.live(name);
    }

    /** Kubernetes lets nobody onto a new node before its own controller has looked at it, and here is none. */
    @Override
    public Node addNode(String name, String cpu) {
        PlayedZone.super.addNode(name, cpu);
        return await().until(
                        () -> admin.nodes()
                                .withName(name)
                                .edit(node -> new NodeBuilder(node)
                                        .editSpec()
                                        .withTaints()
                                        .endSpec()
                                        .build()),
                        Objects::nonNull);
    }

    /** Heartbeats end. */
    void silence(String node) {
        Objects.requireNonNull(members.remove(node)).close();
    }

    /** Heartbeats come again, from a machine that was started anew. */
    void wake(String node) {
        TestMember member = new TestMember(ports.get(node), 2);
        members.put(node, member);
        member.follow(admin.secrets()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(HealthDocument.secretName(node))
                .get());
    }

    @Override
    public KubernetesClient admin() {
        return admin;
    }

    @Override
    public FakeKubelet kubelet() {
        return kubelet;
    }

    @Override
    public void close() {
        if (router != null) {
            router.close();
        }
        if (master != null) {
            master.close();
        }
        healthSecrets.close();
        members.values().forEach(TestMember::close);
        kubelet.close();
        masterClient.close();
        admin.close();
    }
}
