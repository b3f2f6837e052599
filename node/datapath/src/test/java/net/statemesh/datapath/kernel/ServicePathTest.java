// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.datapath.kernel.Datapath.Walled;
import net.statemesh.datapath.kernel.LoadedPrograms.Ran;
import net.statemesh.datapath.policy.PodGroup;
import net.statemesh.datapath.policy.PolicyCompiler;
import net.statemesh.datapath.service.ServicePort;
import net.statemesh.datapath.service.Target;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What a pod sends to a Service, and what comes back, packet by packet. Each test has a Service of its own. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServicePathTest {
    private static final String POD = "10.77.1.10";
    private static final Target FIRST = new Target("10.77.2.1", 5353);
    private static final Target SECOND = new Target("10.77.2.2", 5353);
    private static final int MORE_FRAGMENTS = 0x2000;

    private static final String NEIGHBOUR = "10.77.1.11";

    private LoadedPrograms programs;
    private PodLink pod;
    private PodLink neighbour;
    private String service;
    private int services;
    private int client = 20_000;

    @BeforeAll
    void load(@TempDir Path folder) {
        programs = new LoadedPrograms(folder, "smserve", 2);
        pod = new PodLink(programs.link(0), POD, "02:00:00:00:00:01");
        neighbour = new PodLink(programs.link(1), NEIGHBOUR, "02:00:00:00:00:02");
        PolicyCompiler compiler = new PolicyCompiler(Map.of(), List.of(), List.of());
        PolicyCompiler.Walls open = compiler.of("team", Map.of(), new TreeMap<>());
        programs.datapath()
                .apply(
                        List.of(new Walled(pod, open), new Walled(neighbour, open)),
                        List.of(
                                new PodGroup(
                                        "team",
                                        new TreeMap<>(),
                                        new TreeMap<>(),
                                        Set.of(POD, NEIGHBOUR, FIRST.address())),
                                new PodGroup("other", new TreeMap<>(), new TreeMap<>(), Set.of(SECOND.address()))),
                        Map.of());
    }

    @AfterAll
    void remove() {
        programs.close();
    }

    @BeforeEach
    void nextService() {
        services++;
        service = "10.77.200." + services;
    }

    @Test
    void repliesLookAsIfTheServiceHadSentThem() {
        for (int protocol : List.of(Packet.TCP, Packet.UDP)) {
            serve(protocol, 0, FIRST);
            int port = client++;
            Ran sent = send(protocol, port, Packet.SYN);
            assertThat(sent.passes()).isTrue();
            assertThat(sent.packet().source()).isEqualTo(POD + ":" + port);
            assertThat(sent.packet().target()).isEqualTo("10.77.2.1:5353");
            assertThat(sent.packet().isWhole()).isTrue();
            Ran received = receive(protocol, FIRST, port);
            assertThat(received.passes()).isTrue();
            assertThat(received.packet().source()).isEqualTo(service + ":53");
            assertThat(received.packet().isWhole()).isTrue();
        }
    }

    @Test
    void nodePortLeadsToAReplicaAndOtherPortsOfNodesStayClosed() {
        service = "10.77.1.1";
        programs.datapath()
                .balance(
                        List.of(new ServicePort("10.77.200.1", 80, Packet.TCP, 0, List.of(FIRST)).atEveryNode(30_080)));
        int port = client++;

        Ran sent = run(true, Packet.of(Packet.TCP, end(POD, port), end(service, 30_080), Packet.SYN));

        assertThat(sent.passes()).isTrue();
        assertThat(sent.packet().target()).isEqualTo("10.77.2.1:5353");
        assertThat(receive(Packet.TCP, FIRST, port).packet().source()).isEqualTo(service + ":30080");
        assertThat(run(true, Packet.of(Packet.TCP, end(POD, client++), end(service, 30_081), Packet.SYN))
                        .passes())
                .isFalse();
    }

    @Test
    void connectionsAreSharedAndEachStaysWithItsReplica() {
        serve(Packet.TCP, 0, FIRST, SECOND);
        Set<String> met = new HashSet<>();
        for (int i = 0; i < 64; i++) {
            int port = client++;
            String replica = send(Packet.TCP, port, Packet.SYN).packet().target();
            assertThat(send(Packet.TCP, port, Packet.ACK).packet().target()).isEqualTo(replica);
            met.add(replica);
        }
        assertThat(met).containsExactlyInAnyOrder("10.77.2.1:5353", "10.77.2.2:5353");
    }

    @Test
    void anOpenConnectionStaysWithAReplicaThatEndsAndDatagramsLeaveIt() {
        serve(Packet.TCP, 0, FIRST);
        int connection = client++;
        send(Packet.TCP, connection, Packet.SYN);
        serve(Packet.TCP, 0, SECOND);
        assertThat(send(Packet.TCP, connection, Packet.ACK).packet().target()).isEqualTo("10.77.2.1:5353");
        assertThat(send(Packet.TCP, connection, Packet.SYN).packet().target()).isEqualTo("10.77.2.2:5353");
        serve(Packet.UDP, 0, FIRST);
        int datagrams = client++;
        assertThat(send(Packet.UDP, datagrams, 0).packet().target()).isEqualTo("10.77.2.1:5353");
        serve(Packet.UDP, 0, SECOND);
        assertThat(send(Packet.UDP, datagrams, 0).packet().target()).isEqualTo("10.77.2.2:5353");
    }

    @Test
    void aClientStaysWithItsReplicaWhereTheServiceSaysSo() {
        serve(Packet.TCP, 10_800, FIRST, SECOND);
        Set<String> met = new HashSet<>();
        for (int i = 0; i < 64; i++) {
            met.add(send(Packet.TCP, client++, Packet.SYN).packet().target());
        }
        assertThat(met).hasSize(1);
    }

    @Test
    void whereNobodyServesTheNodeRefuses() {
        serve(Packet.TCP, 0);
        int port = client++;
        assertThat(send(Packet.TCP, port, Packet.SYN).packet().target()).isEqualTo("10.77.1.1:0");
        assertThat(receive(Packet.TCP, new Target("10.77.1.1", 0), port)
                        .packet()
                        .source())
                .isEqualTo(service + ":53");
        assertThat(send(Packet.UDP, client++, 0).packet().target())
                .as("a port that the Service has not")
                .isEqualTo("10.77.1.1:0");
    }

    @Test
    void laterFragmentsFollowTheFirst() {
        serve(Packet.UDP, 0, FIRST, SECOND);
        int port = client++;
        Packet.End from = end(POD, port);
        Packet.End to = end(service, 53);
        Ran first = run(true, Packet.of(Packet.UDP, from, to, 0, 7, MORE_FRAGMENTS));
        String replica = first.packet().target().replaceFirst(":.*", "");
        Ran second = run(true, Packet.of(Packet.UDP, from, to, 0, 7, 4));
        assertThat(second.packet().target()).startsWith(replica + ":");
        assertThat(run(true, Packet.of(Packet.UDP, from, to, 0, 8, 4)).passes())
                .as("of a packet that did not begin")
                .isFalse();
        Packet.End answering = end(replica, 5353);
        run(false, Packet.of(Packet.UDP, answering, from, 0, 9, MORE_FRAGMENTS));
        assertThat(run(false, Packet.of(Packet.UDP, answering, from, 0, 9, 4))
                        .packet()
                        .source())
                .startsWith(service + ":");
    }

    @Test
    void errorsSpeakOfTheService() {
        serve(Packet.UDP, 0, FIRST);
        int port = client++;
        Packet sent = send(Packet.UDP, port, 0).packet();
        Ran told = run(false, Packet.unreachable(sent, end(FIRST.address(), 0), end(POD, 0)));
        assertThat(told.packet().aboutTarget()).isEqualTo(service + ":53");
        assertThat(told.packet().isWhole()).isTrue();
    }

    @Test
    void aReplicaReachesItselfThroughItsService() {
        serve(Packet.TCP, 0, new Target(POD, 8080));
        int port = client++;
        Ran asked = send(Packet.TCP, port, Packet.SYN);
        assertThat(asked.verdict()).isEqualTo(Ran.ELSEWHERE);
        assertThat(asked.packet().source()).isEqualTo(service + ":" + port);
        assertThat(asked.packet().target()).isEqualTo(POD + ":8080");
        Ran answered = run(true, Packet.of(Packet.TCP, end(POD, 8080), end(service, port), Packet.SYN | Packet.ACK));
        assertThat(answered.verdict()).isEqualTo(Ran.ELSEWHERE);
        assertThat(answered.packet().source()).isEqualTo(service + ":53");
        assertThat(answered.packet().target()).isEqualTo(POD + ":" + port);
        assertThat(answered.packet().isWhole()).isTrue();
    }

    /** The first packet is looked at in full, at both ends, and the next one goes its way. */
    @Test
    void podsOfANodeTalkPastTheNode() {
        serve(Packet.UDP, 0, new Target(NEIGHBOUR, 5353));
        int port = client++;
        for (int i = 0; i < 2; i++) {
            Ran sent = send(Packet.UDP, port, 0);
            assertThat(sent.verdict()).isEqualTo(Ran.ELSEWHERE);
            assertThat(sent.packet().source()).isEqualTo(POD + ":" + port);
            assertThat(sent.packet().target()).isEqualTo(NEIGHBOUR + ":5353");
            assertThat(sent.packet().targetCard()).isEqualTo(neighbour.mac());
            assertThat(sent.packet().isWhole()).isTrue();
            Ran answered = programs.run(
                    neighbour.index(), true, Packet.of(Packet.UDP, end(NEIGHBOUR, 5353), end(POD, port), 0));
            assertThat(answered.verdict()).isEqualTo(Ran.ELSEWHERE);
            assertThat(answered.packet().source()).isEqualTo(service + ":53");
            assertThat(answered.packet().isWhole()).isTrue();
            Ran direct = run(true, Packet.of(Packet.UDP, end(POD, port), end(NEIGHBOUR, 1), 0));
            assertThat(direct.packet().isWhole())
                    .as("nothing changes on the way")
                    .isTrue();
        }
    }

    @Test
    void theNextAgentLeavesConnectionsWhereTheyAre() {
        ServicePort both = new ServicePort(service, 53, Packet.UDP, 0, List.of(FIRST, SECOND));
        programs.datapath().balance(List.of(both));
        Map<Integer, String> before = new HashMap<>();
        for (int i = 0; i < 16; i++) {
            int port = client++;
            before.put(port, send(Packet.UDP, port, 0).packet().target());
        }
        Traffic counted = programs.datapath().traffic().get(pod.index());
        programs.loadAgain();
        assertThat(programs.datapath().traffic()).containsEntry(pod.index(), counted);
        programs.datapath().balance(List.of(both));
        before.forEach((port, replica) ->
                assertThat(send(Packet.UDP, port, 0).packet().target()).isEqualTo(replica));
    }

    @Test
    void bytesAreCountedByWhomThePodTalksTo() {
        Traffic before = programs.datapath().traffic().get(pod.index());
        Packet packet = Packet.of(Packet.UDP, end(POD, client++), end(FIRST.address(), 1), 0);
        run(true, packet);
        run(true, Packet.of(Packet.UDP, end(POD, client++), end(SECOND.address(), 1), 0));
        run(true, Packet.of(Packet.UDP, end(POD, client++), end("192.0.2.1", 1), 0));
        run(false, Packet.of(Packet.UDP, end("192.0.2.1", 1), end(POD, client++), 0));
        Traffic after = programs.datapath().traffic().get(pod.index());
        Traffic none = new Traffic(new Traffic.Bytes(0, 0), new Traffic.Bytes(0, 0), new Traffic.Bytes(0, 0));
        Traffic from = before == null ? none : before;
        int length = packet.bytes().length;
        assertThat(after.project().sent() - from.project().sent()).isEqualTo(length);
        assertThat(after.zone().sent() - from.zone().sent()).isEqualTo(length);
        assertThat(after.internet().sent() - from.internet().sent()).isEqualTo(length);
        assertThat(after.internet().received() - from.internet().received()).isEqualTo(length);
    }

    private void serve(int protocol, int stickySeconds, Target... targets) {
        programs.datapath().balance(List.of(new ServicePort(service, 53, protocol, stickySeconds, List.of(targets))));
    }

    private Ran send(int protocol, int port, int flags) {
        return run(true, Packet.of(protocol, end(POD, port), end(service, 53), flags));
    }

    private Ran receive(int protocol, Target from, int port) {
        return run(
                false, Packet.of(protocol, end(from.address(), from.port()), end(POD, port), Packet.SYN | Packet.ACK));
    }

    private Ran run(boolean isFromPod, Packet packet) {
        return programs.run(pod.index(), isFromPod, packet);
    }

    private Packet.End end(String address, int port) {
        String mac = Map.of(POD, pod.mac(), NEIGHBOUR, neighbour.mac()).getOrDefault(address, "02:00:00:00:00:ff");
        return new Packet.End(address, port, HexFormat.ofDelimiter(":").parseHex(mac));
    }
}
