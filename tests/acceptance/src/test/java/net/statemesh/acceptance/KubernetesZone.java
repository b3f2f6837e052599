// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.statemesh.machine.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * A zone on a real Kubernetes of three nodes, as the guide says to bring it there: masters and routers are pods. One more router stands
 * outside, where names below {@code localhost} lead.
 */
final class KubernetesZone implements Zone {
    private static final Path PROGRAM =
            Path.of(System.getProperty("statemesh.root", "."), "tests", "contract", "kubernetes", "kubernetes");
    private static final int STOP_SECONDS = 120;

    /** Waits for what else has to end first. */
    private static final String REMOVE = """
            read -r _
            for attempt in $(seq 120); do
              [ -e "$1/cluster" ] || break
              sleep 1
            done
            rm -rf "$1"
            """;

    private final Path home;
    private final Companion folders;
    private final Process cluster;
    private final Path administrator;
    private final List<Integer> ports = FreePorts.several(2);
    private final Set<String> killedContainers = ConcurrentHashMap.newKeySet();
    private final Set<String> killedNodes = ConcurrentHashMap.newKeySet();
    private @Nullable Companion router;

    private KubernetesZone(Path home, Process cluster, Path administrator) {
        this.home = home;
        this.folders = Companion.script(Path.of("/dev/null"), REMOVE, home.toString());
        this.cluster = cluster;
        this.administrator = administrator;
    }

    /** @param options of {@code zone install} */
    static KubernetesZone start(String... options) {
        try {
            Path home = Files.createTempDirectory("statemesh-kubernetes");
            Process cluster = new ProcessBuilder(
                            PROGRAM.toString(),
                            "run",
                            "--nodes",
                            "3",
                            "--folder",
                            home.resolve("cluster").toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String kubeconfig = cluster.inputReader(StandardCharsets.UTF_8).readLine();
            assertThat(kubeconfig)
                    .as("the real Kubernetes did not start: see above")
                    .isNotNull();
            KubernetesZone zone = new KubernetesZone(home, cluster, Path.of(kubeconfig));
            try {
                zone.install(options).succeeded();
                zone.startRouter();
                zone.addOwner();
                zone.certifyOwner();
                zone.deployExample();
                return zone;
            } catch (RuntimeException | AssertionError e) {
                zone.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Brings the zone to the cluster. */
    Shell.Result install(String... options) {
        Stream<String> usual = Stream.of(
                "zone",
                "install",
                "--kubeconfig",
                administrator.toString(),
                "--name",
                "real",
                "--domain",
                "statemesh.localhost",
                "--https-port",
                ports.getFirst().toString(),
                "--http-port",
                ports.getLast().toString(),
                "--allow-unisolated",
                "--registry",
                api().getHost() + ":5000");
        return admin().statemesh(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }

    private void startRouter() {
        admin().statemesh("zone", "folder", folder().toString(), "--kubeconfig", administrator.toString())
                .succeeded();
        router = Companion.process(
                home.resolve("ingress.log"),
                Shell.statemesh(),
                "run",
                "ingress",
                "--config",
                folder().resolve("ingress/ingress.json").toString());
    }

    /** The cluster's registry has no token service and accepts only client certificates, so the owner gets one too. */
    private void certifyOwner() {
        String script = """
                set -e
                cd "$1"
                openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout user.key -subj "/CN=$2" -out user.csr
                printf 'keyUsage=digitalSignature\\nextendedKeyUsage=clientAuth\\n' > user.ext
                openssl x509 -req -in user.csr -CA "$0/ca.crt" -CAkey "$0/ca.key" -set_serial 1 -days 30 -extfile user.ext -out user.crt
                kubectl config set-credentials "$2" --client-certificate user.crt --client-key user.key --embed-certs
                """;
        shell().run(
                        "sh",
                        "-c",
                        script,
                        home.resolve("cluster/pki").toString(),
                        owner().folder().toString(),
                        OWNER)
                .succeeded();
    }

    @Override
    public Actor chartInstaller() {
        return admin();
    }

    /** Its registry lets every node pull every image. */
    @Override
    public void shareImagesWith(String namespace) {}

    /** Containers of the zone's own pods that have exited, although no test killed them or their node. */
    private List<String> crashes() {
        return admin().kubectl("get", "pods", "-n", "statemesh-system", "-o", "json")
                .json()
                .path("items")
                .valueStream()
                .filter(pod -> !killedNodes.contains(pod.at("/spec/nodeName").asText()))
                .flatMap(pod -> pod.at("/status/containerStatuses")
                        .valueStream()
                        .map(container -> container.at("/lastState/terminated"))
                        .filter(exit -> exit.isObject()
                                && !killedContainers.contains(
                                        exit.path("containerID").asText()))
                        .map(exit -> pod.at("/metadata/name").asText() + ": " + exit))
                .toList();
    }

    /** As `up` does for a zone on one machine: nodes of two operators in turn, and an application. */
    private void deployExample() {
        for (int i = 0; i < nodes().size(); i++) {
            String operator = i % 2 == 0 ? "alice" : "bob";
            admin().kubectl("label", "node", nodes().get(i), "statemesh.net/operator=" + operator)
                    .succeeded();
        }
        Path pages = Path.of(Shell.statemesh()).resolveSibling("examples/hello");
        statemesh("apps", "deploy", EXAMPLE, "--path", pages.toString(), "--replicas", "2")
                .succeeded();
    }

    /** Of the API server; its host is the cluster's bridge, where the registry listens too. */
    URI api() {
        return URI.create(new Shell()
                .with("KUBECONFIG", administrator.toString())
                .run("kubectl", "config", "view", "-o", "jsonpath={.clusters[0].cluster.server}")
                .succeeded());
    }

    @Override
    public Path folder() {
        return home.resolve("zone");
    }

    @Override
    public Path home() {
        return home;
    }

    @Override
    public Instant killNode(String name) {
        killedNodes.add(name);
        return Instant.parse(cluster("kill-node", name).strip());
    }

    @Override
    public void startNode(String name) {
        cluster("start-node", name);
    }

    private String cluster(String command, String node) {
        return new Shell()
                .run(
                        PROGRAM.toString(),
                        command,
                        node,
                        "--folder",
                        home.resolve("cluster").toString())
                .succeeded();
    }

    /** The kubelet starts its container anew; until then the other master leads. */
    @Override
    public void killLeadingMaster() {
        String leader = leadingMaster();
        JsonNode pod = admin().kubectl(
                        "get", "pod", "-n", "statemesh-system", leader.substring(0, leader.indexOf('_')), "-o", "json")
                .json();
        String container = pod.at("/status/containerStatuses/0/containerID").asText();
        killedContainers.add(container);
        Path socket = home.resolve("cluster/nodes")
                .resolve(pod.at("/spec/nodeName").asText())
                .resolve("containerd/socket");
        new Shell()
                .run(
                        "ctr",
                        "-a",
                        socket.toString(),
                        "-n",
                        "k8s.io",
                        "tasks",
                        "kill",
                        "-s",
                        "SIGKILL",
                        container.substring("containerd://".length()))
                .succeeded();
    }

    /** Where the router on a node answers. */
    String routerOn(String node) {
        return address(node) + ":" + URI.create(url(EXAMPLE)).getPort();
    }

    String address(String node) {
        return admin().kubectl(
                        "get", "node", node, "-o", "jsonpath={.status.addresses[?(@.type==\"InternalIP\")].address}")
                .succeeded()
                .strip();
    }

    /** RS256 of RFC 7518, with the key that service accounts' tokens are signed with. */
    @Override
    public byte[] tokenSignature(String headerAndClaims) {
        try {
            Path text = Files.writeString(home.resolve("token"), headerAndClaims);
            Path signature = home.resolve("token.signature");
            Path key = home.resolve("cluster/pki/tokens.key");
            new Shell()
                    .run("openssl", "dgst", "-sha256", "-sign", key.toString(), "-out", "" + signature, "" + text)
                    .succeeded();
            return Files.readAllBytes(signature);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its pods hang on plain bridges. */
    @Override
    public boolean enforcesPolicies() {
        return false;
    }

    /** Leaves the cluster first: what a user does last is tested every time. */
    @Override
    public void close() {
        try {
            if (router != null) {
                List<String> crashes = crashes();
                boolean routerRuns = router.isRunning();
                admin().ok("zone", "uninstall", "--kubeconfig", administrator.toString(), "--with-projects", "--yes");
                assertThat(crashes).as("crashes of the zone's pods").isEmpty();
                assertThat(routerRuns).as("the router outside the cluster runs").isTrue();
            }
        } finally {
            if (router != null) {
                router.close();
            }
            stopCluster();
            folders.close();
        }
    }

    private void stopCluster() {
        Path folder = home.resolve("cluster");
        try {
            String names = "smk-" + Files.readString(folder.resolve("network")).strip();
            cluster.getOutputStream().close();
            assertThat(cluster.waitFor(STOP_SECONDS, TimeUnit.SECONDS)).isTrue();
            MachineState.assertGone(folder, names);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
