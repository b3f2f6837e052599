// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Takes a zone of an older release through upgrades, a rotation of its CAs and reboots, under systemd and {@linkplain BareTraffic traffic}. */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(3600)
@Tag("soak")
class RollingUpgradeTest {
    private static final List<Integer> CONTROL_MACHINES = List.of(1, 2);
    private static final List<Integer> NODES = List.of(5, 6);
    private static final String CURRENT = "0.0.2";
    private static final String NEXT = "0.0.3";
    private static final String ZONE = "/var/lib/statemesh/zone";

    @TempDir
    static Path work;

    private BareMachines machines;
    private BareTraffic traffic;

    @BeforeAll
    @Timeout(2400)
    void createZoneOfAnOlderRelease() throws IOException {
        Path files = Files.createDirectories(work.resolve("files"));
        Path current = BareMachines.buildPackage(Shell.statemesh(), CURRENT, files);
        publish(BareMachines.buildPackage(Shell.statemesh(), NEXT, work), files.resolve("repository"));
        new Shell()
                .run("cp", "-RL", folder("statemesh.binaries"), files + "/newest")
                .succeeded();
        machines = BareMachines.withPackage(
                work,
                BareMachines.buildPackage(Shell.release().toString(), "0.0.1", work),
                folder("statemesh.binaries.oldest"));
        machines.trainFor(current);
        machines.powerOn(1, "control-1", "control-1");
        machines.run(1, BareZone.CREATE_WITH_DEFAULTS + "; statemesh zone backup /srv/join.age --no-images");
        machines.powerOn(2, "control-2", "control-2");
        machines.run(2, "statemesh zone join /srv/join.age --address 192.0.2.2" + BareMachines.BINARIES);
        for (int node : NODES) {
            new BareZone(machines).invite(node);
        }
        NODES.parallelStream().forEach(node -> machines.run(node, BareZone.NODE_JOIN));
        machines.eventually(1, "statemesh bill credit 50 --reason Trial --id trial");
        // The last release does not spread replicas that it has placed on one node.
        machines.eventually(1, "kubectl wait --for=condition=Elected --timeout=0 nodes --all");
        traffic = new BareTraffic(machines);
        traffic.start(CONTROL_MACHINES);
        traffic.verify();
    }

    @AfterEach
    void noRequestHasFailedAndNoRowIsLost() throws IOException {
        traffic.verify();
    }

    @AfterAll
    void powerOff() throws IOException {
        try (BareMachines _ = machines) {
            if (traffic != null) {
                traffic.finish();
            }
        }
    }

    @Test
    @Order(1)
    void controlMachinesOfAnOlderReleaseUpgradeInTurnAndKeepTheirNodes() {
        CONTROL_MACHINES.parallelStream().forEach(control -> {
            machines.install(control, CURRENT);
            machines.run(control, "statemesh zone upgrade --no-backup --timeout 10m" + BareMachines.BINARIES);
        });
        new BareZone(machines).deploy(1, "statemesh", "on-old-nodes", "");
    }

    @Test
    @Order(2)
    void nodesOfAnOlderReleaseUpgrade() {
        for (int node : NODES) {
            awaitRedundancy();
            machines.install(node, CURRENT);
            machines.run(node, "statemesh node upgrade");
        }
        awaitVersions(CURRENT, "1.34.0");
    }

    @Test
    @Order(3)
    void oneCommandUpgradesThePackageAndKubernetesOnAllMachines() {
        String newest = machines.run(1, "/srv/newest/kubelet --version").replace("Kubernetes v", "");
        assertThat(newest).isNotEqualTo("1.34.0");
        Stream.concat(CONTROL_MACHINES.stream(), NODES.stream())
                .forEach(
                        machine -> machines.run(
                                machine,
                                "statemesh host upgrades enable --source file:/srv/repository --key /srv/repository/statemesh.gpg"));
        NODES.forEach(node -> machines.run(node, "statemesh node upgrade --binaries /srv/newest"));
        awaitRedundancy();

        machines.run(1, "statemesh zone upgrade --to " + NEXT + " --no-backup --timeout 10m --binaries /srv/newest");

        awaitVersions(NEXT, newest);
        CONTROL_MACHINES.forEach(control ->
                assertThat(machines.run(control, "kubectl get --raw /version")).contains("v" + newest));
        assertThat(machines.run(1, "kubectl get nodes -o jsonpath={.items[*].status.nodeInfo.kubeletVersion}")
                        .split(" "))
                .containsOnly("v" + newest);
    }

    @Test
    @Order(4)
    void rotationEndsTheOldCredentials() {
        awaitRedundancy();
        machines.run(
                1,
                "cp -a " + ZONE
                        + "/pki /srv/old; kubectl create token default >/srv/old/token; kubectl create secret generic kept --from-literal=key=value");
        assertThat(responsesToOldCredentials()).containsOnly("200");

        machines.run(1, "statemesh zone rotate export >/srv/keys");
        machines.run(2, "statemesh zone rotate import </srv/keys");
        machines.run(1, "statemesh zone rotate start");
        traffic.trustTheZone();
        machines.run(1, "statemesh zone rotate finish --yes");
        traffic.trustTheZone();
        awaitRedundancy();
        machines.run(1, "statemesh zone rotate storage --yes");

        assertThat(responsesToOldCredentials()).containsExactly("401", "401", "000", "401", "401", "000");
        for (String file :
                List.of("zone-ca.key", "public-ca.key", "etcd-ca.key", "registry-token.crt", "encryption.yaml")) {
            assertThat(machines.attempt(2, "cmp /srv/old/%2$s %1$s/pki/%2$s".formatted(ZONE, file))
                            .exitCode())
                    .as(file)
                    .isOne();
        }
        assertThat(machines.run(2, "kubectl get secret kept -o jsonpath={.data.key} | base64 -d"))
                .isEqualTo("value");
        assertThat(
                        machines.run(
                                2,
                                "kubectl -n statemesh-system get secret public-ca.z.example.test -o 'jsonpath={.data.tls\\.crt}' | base64 -d"))
                .isEqualTo(machines.run(2, "cat " + ZONE + "/ca.crt"));
        new BareZone(machines).deploy(2, "statemesh", "rotated", "");
    }

    @Test
    @Order(5)
    void eachNodeReboots() throws IOException {
        for (int node : NODES) {
            awaitRedundancy();
            machines.reboot(node, "node-" + node, "node-" + node);
            machines.eventually(node, "statemesh status");
        }
        awaitRedundancy();
        machines.eventually(1, "statemesh status");
    }

    /** Returns, for each control machine, the HTTP status for an old certificate and an old token at the API server, and for an old certificate at etcd. */
    private List<String> responsesToOldCredentials() {
        return CONTROL_MACHINES.stream()
                .flatMap(control -> machines.run(control, """
                        cd /srv/old
                        status() { curl -sk -m 60 -o /dev/null -w '%{http_code}\\n' "$@" || true; }
                        status --cert admin.crt --key admin.key https://127.0.0.1:6443/api
                        echo "Authorization: Bearer $(<token)" | status -H @- https://127.0.0.1:6443/api
                        status --cert etcd-client.crt --key etcd-client.key https://127.0.0.1:2379/version
                        """).lines())
                .toList();
    }

    /** Waits until the volume is in sync, and the application has a ready replica on each node. */
    private void awaitRedundancy() {
        machines.eventually(
                1,
                "kubectl get pods -o wide | grep '^web.* 1/1 *Running' | grep -o 'node-[0-9]' | sort | xargs | grep -x 'node-5 node-6'; kubectl get volumes.statemesh.net | grep Healthy");
    }

    private void awaitVersions(String release, String kubernetes) {
        await().atMost(Duration.ofMinutes(20))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(machines.attempt(1, "statemesh zone upgrade --status -o json")
                                .json()
                                .path("items"))
                        .map(each -> List.of(
                                each.path("release").asText(),
                                each.path("kubernetes").asText(),
                                each.path("state").asText()))
                        .hasSize(CONTROL_MACHINES.size() + NODES.size())
                        .containsOnly(List.of(release, kubernetes, "IDLE")));
    }

    private static void publish(Path file, Path repository) throws IOException {
        new Shell()
                .with("GNUPGHOME", Files.createTempDirectory(work, "keys").toString())
                .run(
                        "sh",
                        "-ec",
                        """
                        trap 'gpgconf --kill gpg-agent' EXIT
                        gpg --batch --passphrase '' --quick-generate-key packages@example.test ed25519 sign never
                        "$0" --key packages@example.test --output "$1" "$2"
                        """,
                        Path.of(Shell.statemesh())
                                .resolveSibling("product/packages/repository")
                                .toString(),
                        repository.toString(),
                        file.toString())
                .succeeded();
    }

    private static String folder(String property) {
        return Objects.requireNonNull(
                System.getProperty(property), "./build sets " + property + " only on Debian with micromamba.");
    }
}
