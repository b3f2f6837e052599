// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import static net.statemesh.mesh.status.PeerStatus.State.DIRECT;
import static net.statemesh.mesh.status.PeerStatus.State.IDLE;
import static net.statemesh.mesh.status.PeerStatus.State.RELAYED;
import static net.statemesh.mesh.status.PeerStatus.State.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.lab.Member;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.path.MtuSearch;
import net.statemesh.mesh.status.PeerStatus;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real packets between two control machines, two nodes behind separate NATs, and a node behind a symmetric NAT. */
@Tag("acceptance")
class MeshTrafficTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long MEGABYTE = 1_000_000;

    @TempDir
    static Path folder;

    private static Lab lab;
    private static Member first;
    private static Member second;
    private static Member home;
    private static Member office;
    private static Member mobile;

    @BeforeAll
    static void start() throws Exception {
        lab = new Lab(folder, 9_000);
        first = lab.control("control-1");
        second = lab.control("control-2");
        home = lab.node("home", lab.nat(false));
        office = lab.node("office", lab.nat(false));
        mobile = lab.node("mobile", lab.nat(true));
    }

    @AfterAll
    static void stop() {
        lab.close();
    }

    @BeforeEach
    void converge() throws Exception {
        home.segment().router().sh("nft flush chain ip router faults; ip link set wan mtu 9000");
        awaitPath(home, office, DIRECT);
        awaitPath(home, mobile, RELAYED);
        eventually(() -> assertThat(List.of(home, office, mobile))
                .allSatisfy(
                        node -> assertThat(node.control().status().problems()).isEmpty()));
    }

    @Test
    void directAndRelayedTrafficIsEncrypted() throws Exception {
        Capture outside = new Capture(lab.internet().router(), "lan", "");
        Capture inside = new Capture(office.pod(), "eth0", "");
        assertThat(home.send(office, MEGABYTE)).isEqualTo(MEGABYTE);
        assertThat(home.send(mobile, MEGABYTE)).isEqualTo(MEGABYTE);
        eventually(() -> assertThat(inside.contains(Member.PAYLOAD)).isTrue());
        eventually(() -> assertThat(Files.size(outside.file)).isGreaterThan(3 * MEGABYTE));
        inside.stop();
        outside.stop();
        assertThat(outside.contains(Member.PAYLOAD)).isFalse();
        assertThat(outside.contains("locations")).isFalse();
        eventually(() -> assertThat(home.view(mobile).reason())
                .contains("The NAT of mobile changes the source port for each destination"));
    }

    /** The path shrinks under running tunnels. The last MTU is below what any tunnel assumes. */
    @Test
    void everyPathMtuCarriesBulkTrafficWithoutIcmp() throws Exception {
        for (int mtu : new int[] {9_000, 4_000, 1_500, 1_492, 1_280, 1_124}) {
            home.segment().router().sh("ip link set wan mtu " + mtu);
            int inner = (mtu - 60) / 16 * 16;
            for (Member peer : List.of(office, mobile)) {
                // Packets up to the base MTU may travel in fragments.
                eventually(() -> assertThat(List.of(home.view(peer), peer.view(home)))
                        .allSatisfy(view -> assertThat(
                                        view.activePath().orElseThrow().mtu())
                                .isBetween(inner, Math.max(inner, MtuSearch.BASE))));
            }
            assertThat(home.send(office, 100 * MEGABYTE)).isEqualTo(100 * MEGABYTE);
            assertThat(mobile.send(home, 10 * MEGABYTE)).isEqualTo(10 * MEGABYTE);
        }
    }

    @Test
    void revokedNodeCannotReturnByReplay() throws Exception {
        Member revoked = lab.node("revoked", lab.internet());
        awaitPath(home, revoked, DIRECT);
        Membership before = lab.grants().read();
        // Without its process, the machine ignores the revocation and keeps its sessions.
        revoked.killProcess();
        lab.grants().change(all -> all, revoked.grant().id());
        eventually(() -> assertCutOff(revoked));

        long restored = before.version() + 1_000;
        eventually(() -> assertThat(home.control().folder().membership().revoked())
                .contains(revoked.grant().id()));
        home.boot();
        lab.grants().write(new Membership(restored, before.grants(), Set.of()));
        revoked.startProcess();
        eventually(() -> assertThat(home.control().status().membershipVersion()).isEqualTo(restored));
        eventually(() ->
                assertThat(revoked.control().status().problems()).anyMatch(problem -> problem.contains("was revoked")));
        assertCutOff(revoked);
        revoked.close();
    }

    private static void assertCutOff(Member revoked) throws Exception {
        for (Member member : List.of(first, second, home, mobile)) {
            assertThat(member.machine().sh("wg show all peers"))
                    .doesNotContain(revoked.grant().wireGuardKey().base64());
            assertThat(revoked.pod().reaches(member.address())).isFalse();
        }
    }

    @Test
    void blockedDirectPortFallsBackToRelayAndIsNamed() throws Exception {
        fault("udp dport 21820 drop");
        fault("numgen random mod 100 == 0 drop");
        awaitPath(home, office, RELAYED);
        assertThat(home.send(office, MEGABYTE)).isEqualTo(MEGABYTE);
        fault("drop");
        eventually(() -> assertThatThrownBy(() -> home.control().awaitConnected(Duration.ZERO))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(String.join("\n", e.evidence()))
                                .contains("TCP port 21820", "UDP port 21820", "UDP port 21821")));
    }

    @Test
    void nodeRoamsToAnotherPublicAddress() throws Exception {
        String address = lab.internet().address(200);
        home.segment().renumber(address);
        eventually(() -> assertThat(office.view(home).activePath().orElseThrow().endpoint())
                .startsWith(address));
        awaitPath(home, office, DIRECT);
        awaitPath(home, mobile, RELAYED);
    }

    @Test
    void nodeRebootsWithoutAnyControlMachine() throws Exception {
        first.close();
        eventually(() ->
                assertThat(home.view(mobile).activePath().orElseThrow().relay()).isEqualTo("control-2"));
        awaitPath(home, mobile, RELAYED);
        second.close();
        Path hidden = Files.move(lab.grants().file(), folder.resolve("unavailable"));
        try {
            home.boot();
            awaitPath(home, office, DIRECT);
            assertThat(home.view(mobile).reason()).contains("reaches no relay");
            first.boot();
            awaitPath(home, mobile, RELAYED);
        } finally {
            Files.move(hidden, lab.grants().file());
            second.boot();
        }
    }

    @Test
    void trafficNeedsNoMeshProcess() throws Exception {
        List<Member> stopped = List.of(first, second, home);
        for (Member member : stopped) {
            member.killProcess();
        }
        eventually(() -> assertThat(office.view(home).state()).isEqualTo(UNREACHABLE));
        assertThat(office.send(home, MEGABYTE)).isEqualTo(MEGABYTE);
        assertThat(mobile.send(home, MEGABYTE)).isEqualTo(MEGABYTE);
        for (Member member : stopped) {
            member.startProcess();
        }
    }

    @Test
    void keysRotateWhileAPeerIsOffline() throws Exception {
        mobile.close();
        for (Member member : List.of(home, first, second)) {
            String old = member.control().status().publicKey();
            String fresh = member.control().rotateKey(PATIENCE).publicKey();
            eventually(() -> assertThat(office.machine().sh("wg show all peers"))
                    .contains(fresh)
                    .doesNotContain(old));
        }
        mobile.boot();
        awaitPath(home, office, DIRECT);
        awaitPath(home, mobile, RELAYED);
    }

    @Test
    void nodesBehindOneNatConnectLocallyAndLeaveNothingBehind() throws Exception {
        try (Member neighbour = lab.node("neighbour", home.segment())) {
            awaitPath(home, neighbour, DIRECT);
            eventually(() -> assertThat(
                            home.view(neighbour).activePath().orElseThrow().endpoint())
                    .startsWith(neighbour.outerAddress()));
            lab.grants().change(all -> all, neighbour.grant().id());
            neighbour.killProcess();
            neighbour.removeMesh();
            assertThat(neighbour.machine().sh("ip link; ip rule; ip route show table all; nft list tables"))
                    .doesNotContain("mesh", "proto 218", "lookup 218");
        }
    }

    @Test
    void largeZoneConnectsNodesOnDemand() throws Exception {
        List<Grant> absent =
                IntStream.range(1_000, 1_020).mapToObj(Grants::node).toList();
        lab.grants().change(all -> Stream.concat(all, absent.stream()));
        try (Member late = lab.node("late", lab.nat(false))) {
            late.control().awaitConnected(PATIENCE);
            assertThat(late.view(office).state()).isEqualTo(IDLE);
            assertThat(late.send(office, MEGABYTE)).isEqualTo(MEGABYTE);
            awaitPath(late, office, DIRECT);
            assertThat(late.view(home).state()).isEqualTo(IDLE);
            assertThat(late.control().trace(home.podAddress(), PATIENCE).state())
                    .isEqualTo(DIRECT);
        } finally {
            lab.grants()
                    .change(all -> all.filter(
                            grant -> !absent.contains(grant) && !grant.name().equals("late")));
        }
    }

    /** A restart of systemd-networkd removes foreign rules and routes, and a firewall reload removes tables. */
    @Test
    void removedConfigurationIsRestoredWithoutALeak() throws Exception {
        Capture outside = new Capture(home.machine(), "wan", "net 10.32.0.0/11");
        home.machine().sh("ip route flush proto 218; ip rule delete priority 2180; ip link delete smesh1");
        home.pod().reaches(office.podAddress());
        awaitPath(home, office, DIRECT);
        home.machine().sh("nft flush ruleset; ip rule delete priority 2181");
        eventually(() ->
                assertThat(home.machine().sh("nft list tables; ip rule")).contains("statemesh_mesh", "2180:", "2181:"));
        outside.stop();
        assertThat(outside.packets()).isEmpty();
    }

    @Test
    void onlyGrantedSourcesArriveAndOnlyAtPods() throws Exception {
        Capture pod = new Capture(office.pod(), "eth0", "icmp");
        Capture lan = new Capture(office.machine(), "wan", "icmp and dst 192.168.1.1");
        String foreign = first.address();
        String forge =
                "ip address add %1$s dev lo; ping -c 1 -W 1 -I %1$s %2$s || true; ip address delete %1$s/32 dev lo"
                        .formatted(foreign, office.podAddress());
        home.machine().sh(forge);
        mobile.machine().sh(forge);
        office.machine().sh("echo 2 >/proc/sys/net/ipv4/conf/wan/rp_filter");
        office.segment()
                .router()
                .sh("nft flush chain ip router output; ip route add " + office.podAddress() + " via "
                        + office.outerAddress() + "; " + forge
                        + "; nft add rule ip router output ip protocol icmp drop");
        home.machine()
                .sh("wg set smesh0 peer %s allowed-ips 0.0.0.0/0; ping -c 1 -W 1 -I smesh0 192.168.1.1 || true"
                        .formatted(office.grant().wireGuardKey()));
        awaitPath(home, office, DIRECT);
        eventually(() -> assertThat(pod.packets()).contains(home.podAddress()));
        pod.stop();
        lan.stop();
        assertThat(pod.packets()).doesNotContain(foreign + " >");
        assertThat(lan.packets()).isEmpty();
    }

    private static void fault(String rule) throws Exception {
        home.segment().router().sh("nft add rule ip router faults " + rule);
    }

    private static void awaitPath(Member from, Member to, PeerStatus.State state) {
        eventually(() -> {
            assertThat(List.of(from.view(to), to.view(from))).allMatch(view -> view.state() == state);
            assertThat(from.pod().reaches(to.podAddress())).isTrue();
        });
    }

    /** A failure shows the logs of the machines. */
    private static void eventually(ThrowingRunnable assertion) {
        try {
            await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(400))
                    .ignoreExceptions()
                    .untilAsserted(assertion);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    e.getMessage()
                            + Stream.of(first, home)
                                    .map(member -> "\n" + member.grant().name() + ":\n"
                                            + contentOf(member.log().toFile()))
                                    .collect(Collectors.joining()),
                    e);
        }
    }

    private static final class Capture {
        final Path file = Files.createTempFile(folder, "capture", ".pcap");
        private final Machine machine;
        private final String process;

        Capture(Machine machine, String device, String filter) throws Exception {
            this.machine = machine;
            Path log = Path.of(file + ".log");
            process = machine.spawn(
                    "tcpdump -Z root -U -B 65536 --immediate-mode -s 9100 -i %s -w %s %s"
                            .formatted(device, file, filter),
                    log);
            eventually(() -> assertThat(log).content().contains("listening on"));
        }

        boolean contains(String text) throws IOException {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        }

        String packets() throws Exception {
            return machine.sh("tcpdump -Z root -n -r " + file + " 2>/dev/null");
        }

        void stop() throws Exception {
            machine.sh("kill " + process);
        }
    }
}
