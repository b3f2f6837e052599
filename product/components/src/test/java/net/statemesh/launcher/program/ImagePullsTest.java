// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.containerd.PullFirewall;
import net.statemesh.launcher.containerd.RegistryMirrors;
import net.statemesh.launcher.control.IsolatedScenario;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.role.NetworkOptions;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an enrolled node's containerd. A second namespace has all other addresses, and forwards them to the test's registry. */
@Tag("machines")
class ImagePullsTest implements IsolatedScenario {
    private static final String PUBLIC = "203.0.113.9:5000";
    private static final String ZONE = "192.168.7.2:5000";
    private static final String LAN = "192.168.7.3:5000";
    private static final String ALLOWED = "192.168.7.4:5000";
    private static final List<String> CLOSED = List.of(
            LAN,
            "nas.test:5000",
            "198.51.100.1:5000",
            "198.51.100.2:8080",
            "127.0.0.1:8080",
            "[2001:db8::1]:5000",
            "192.168.7.2:8080");
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

    private final Map<String, SmallHttpServer.Response> pages = new ConcurrentHashMap<>();
    private final Set<String> reached = ConcurrentHashMap.newKeySet();
    private Path root;
    private CriChannel channel;

    @Test
    void imagesReachNeitherTheLanNorCachedLayers(@TempDir Path folder) throws Exception {
        IsolatedScenario.run(ImagePullsTest.class, folder);
    }

    @Override
    public void perform(Path folder) throws Exception {
        root = folder;
        createNetwork();
        NodePaths paths = new NodePaths(root.resolve("etc"), root.resolve("data"), root.resolve("kubelet"));
        Map<String, String> options = Map.of("--allow-egress", "192.168.7.4");
        Service service = new HostComponent(new ContainerdProgram()
                        .processes(
                                new Placement.EnrolledNode(paths, enroll(paths, "192.168.7.2"), options, true, false))
                        .getFirst())
                .configure();
        for (String host : List.of(PUBLIC, ZONE, LAN, ALLOWED)) {
            PrivateFile.write(
                    new RegistryMirrors(paths.node()).directory().resolve(host + "/hosts.toml"),
                    "server = \"http://" + host + "\"\n[host]\n");
        }
        channel = CriChannel.open(ContainerdPaths.SOCKET);
        Process containerd = startContainerd(service);

        String layer = publish("private");
        List.of(ZONE, PUBLIC, ALLOWED).forEach(host -> pull(host + "/private"));
        assertThatThrownBy(() -> pull(LAN + "/private")).hasMessageContaining("connection refused");
        assertThat(routesTo("192.168.7.2:" + RegistryTokens.PORT)).hasSize(3);
        CLOSED.forEach(host -> assertThat(routesTo(host)).as(host).isEmpty());
        shell("curl --silent http://" + LAN); // The machine's other processes are not affected.
        shell("curl --silent http://$(ss -Hltn src 127.0.0.1 | awk '{print $4}')"); // This is containerd's stream
        // server.

        await().until(() ->
                Files.notExists(paths.containerd().resolve("io.containerd.content.v1.content/blobs/sha256/" + layer)));
        manifest("copy", layer, Files.size(root.resolve("private.tgz")), "0".repeat(64), "");
        assertThatThrownBy(() -> pull(PUBLIC + "/copy")).hasMessageContainingAll(layer, "not found");

        PullFirewall firewall =
                ContainerdProgram.firewall(paths.node(), NetworkOptions.egress(new RoleOptions(options)));
        firewall.refresh();
        PullFirewall.remove();
        CLOSED.forEach(host -> assertThat(routesTo(host)).as(host).hasSize(3));
        try (var _ = firewall.keepCurrent()) {
            Callable<Boolean> restored = () -> Command.attempt(List.of("nft", "list chain inet statemesh-pulls pulls"))
                    .succeeded();
            await().until(restored);
            shell("nft flush ruleset");
            await().until(restored);
        }
        assertThat(routesTo(LAN)).isEmpty();
        enroll(paths, "192.168.7.3");
        firewall.refresh();
        pull(LAN + "/private");

        containerd.destroyForcibly().waitFor();
        PullFirewall.remove();
        containerd = startContainerd(service);
        assertThat(routesTo(ZONE)).isEmpty();
        assertThat(new CriRuntime(channel).image(ZONE + "/private")).isPresent();
        shell("ctr -a %s -n k8s.io run --rm --cgroup '' %s/private:latest pulls-test /busybox true"
                .formatted(ContainerdPaths.SOCKET, ZONE));

        containerd.destroyForcibly().waitFor();
        Files.delete(paths.node().path().resolve("pull-firewall.nft"));
        assertThat(Command.attempt(service.command()).output()).contains("does not start without its firewall");
    }

    private void createNetwork() throws IOException {
        shell("""
                echo 192.168.7.3 nas.test > /run/hosts; mount --bind /run/hosts /etc/hosts
                ip netns add outside
                ip link add eth0 up type veth peer name eth0 netns outside
                ip -n outside link set eth0 up
                for each in 198.51.100.1/24 203.0.113.9 192.168.7.2 192.168.7.3 192.168.7.4 '2001:db8::1/64 nodad'; do
                  ip -n outside address add $each dev eth0
                done
                ip address add 198.51.100.2/24 dev eth0
                ip address add 2001:db8::2/64 nodad dev eth0
                ip route add default via 198.51.100.1
                """);
        SmallHttpServer.at(new InetSocketAddress(8080)).start(Map.of("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            reached.add(path);
            return pages.getOrDefault(path, SmallHttpServer.Response.empty(404));
        }));
        for (int port : List.of(5000, RegistryTokens.PORT, 8080)) {
            start(List.of(
                    "nsenter",
                    "--net=/run/netns/outside",
                    "socat",
                    "TCP6-LISTEN:" + port + ",fork",
                    "TCP4:198.51.100.2:8080"));
            await().until(() -> Command.attempt(List.of("curl", "http://[2001:db8::1]:" + port))
                    .succeeded());
        }
    }

    static NodeFolder.State enroll(NodePaths paths, String controlMachine) {
        NodeFolder.State state = new NodeFolder.State(
                1,
                new ZoneProfile(
                        "prod",
                        "10.32.0.0/11",
                        "",
                        List.of(new ZoneProfile.Control(controlMachine, "10.32.0.1")),
                        ZONE,
                        List.of()),
                new NodeAssignment("id", "a", "10.32.4.1", "10.32.32.0/24", new Allocatable(4000, 8L << 30)));
        PrivateFile.write(paths.node().path().resolve("enrollment.json"), EnrollmentJson.write(state));
        return state;
    }

    private Process startContainerd(Service service) throws IOException {
        Process process = start(service.command());
        await().failFast(() -> !process.isAlive()).ignoreExceptions().untilAsserted(() -> {
            channel.connectNow();
            new CriRuntime(channel).images();
        });
        return process;
    }

    /** Returns the ways in which a public registry can send containerd to this host. */
    private List<String> routesTo(String host) {
        String url = "http://" + host;
        pages.put(
                "/v2/redirect/manifests/latest",
                SmallHttpServer.Response.of(307, Map.of("Location", url + "/redirect"), new byte[0]));
        pages.put(
                "/v2/realm/manifests/latest",
                SmallHttpServer.Response.of(
                        401, Map.of("WWW-Authenticate", "Bearer realm=\"" + url + "/realm\""), new byte[0]));
        manifest("foreign", Sha256.of(host), 1, Sha256.of(host), '"' + url + "/foreign\"");
        reached.clear();
        List<String> ways = List.of("redirect", "realm", "foreign");
        ways.forEach(way -> assertThatThrownBy(() -> pull(PUBLIC + "/" + way)).isInstanceOf(StateMeshException.class));
        return ways.stream().filter(way -> reached.contains("/" + way)).toList();
    }

    /** Returns the digest of the image's layer. */
    private String publish(String name) throws IOException {
        shell("cd %1$s; tar cf %2$s.tar -C /bin busybox; gzip < %2$s.tar > %2$s.tgz".formatted(root, name));
        Path layer = root.resolve(name + ".tgz");
        String digest = Sha256.of(layer);
        pages.put(
                "/v2/" + name + "/blobs/sha256:" + digest,
                SmallHttpServer.Response.of(200, Map.of(), Files.readAllBytes(layer)));
        manifest(name, digest, Files.size(layer), Sha256.of(root.resolve(name + ".tar")), "");
        return digest;
    }

    private void manifest(String name, String layer, long layerBytes, String unpacked, String urls) {
        String config = """
                {"architecture": "amd64", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}
                """.formatted(unpacked);
        String manifest = """
                {"schemaVersion": 2,
                 "config": {"mediaType": "application/vnd.oci.image.config.v1+json", "digest": "sha256:%s", "size": %d},
                 "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar+gzip", "digest": "sha256:%s", "size": %d, "urls": [%s]}]}
                """.formatted(Sha256.of(config), config.length(), layer, layerBytes, urls);
        pages.put("/v2/" + name + "/blobs/sha256:" + Sha256.of(config), SmallHttpServer.Response.json(200, config));
        for (String reference : List.of("latest", "sha256:" + Sha256.of(manifest))) {
            pages.put(
                    "/v2/" + name + "/manifests/" + reference,
                    SmallHttpServer.Response.of(
                            200, Map.of("Content-Type", MANIFEST), manifest.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void pull(String image) {
        new CriRuntime(channel).pull(image, null, PodSandboxConfig.getDefaultInstance());
    }
}
