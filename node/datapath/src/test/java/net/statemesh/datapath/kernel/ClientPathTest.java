// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.datapath.policy.PolicyCompiler;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What a replica sees of the router's UDP clients, packet by packet. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientPathTest {
    private static final byte[] CARD = {2, 0, 0, 0, 0, 1};
    private static final Packet.End GAME = new Packet.End("10.77.1.10", 7777, CARD);
    private static final int MORE_FRAGMENTS = 0x2000;

    private LoadedPrograms programs;
    private PodLink pod;
    private int ports = 20_000;
    private Packet.End router;
    private Packet.End client;

    @BeforeAll
    void load(@TempDir Path folder) {
        programs = new LoadedPrograms(folder, "smcli", 1);
        pod = new PodLink(programs.link(0), GAME.address(), "02:00:00:00:00:01");
        PolicyCompiler open = new PolicyCompiler(Map.of(), List.of(), List.of());
        programs.datapath()
                .apply(
                        List.of(new Datapath.Walled(pod, open.of("team", Map.of(), new TreeMap<>()), false)),
                        List.of(),
                        Map.of());
    }

    @AfterAll
    void remove() {
        programs.close();
    }

    @BeforeEach
    void newSession() {
        router = end("10.77.0.1");
        client = end("198.51.100.7");
    }

    private Packet.End end(String address) {
        return new Packet.End(address, ports++, CARD);
    }

    private static String text(Packet.End end) {
        return end.address() + ":" + end.port();
    }

    /** Says whether the datagram goes on to the pod. */
    private boolean introduce(Packet.End from, Packet.End whom) {
        ByteBuffer said = ByteBuffer.allocate(12)
                .putInt(0x534d4331)
                .putInt(Ipv4Range.of(whom.address()).first())
                .putShort((short) whom.port())
                .putShort((short) GAME.port());
        Packet datagram = Packet.of(Packet.UDP, from, new Packet.End(GAME.address(), 9, CARD), 0);
        return programs.run(pod.index(), false, datagram.carrying(said.array())).passes();
    }

    private Packet passed(boolean isFromPod, Packet packet) {
        LoadedPrograms.Ran ran = programs.run(pod.index(), isFromPod, packet);
        assertThat(ran.passes()).isTrue();
        return ran.packet();
    }

    private Packet received(Packet.End from) {
        return passed(false, Packet.of(Packet.UDP, from, GAME, 0));
    }

    @Test
    void replicaTalksWithTheClientAndTheRouterGetsItsAnswers() {
        assertThat(received(router).source()).isEqualTo(text(router));

        assertThat(introduce(router, client)).isFalse();

        Packet question = received(router);
        Packet answer = passed(true, Packet.of(Packet.UDP, GAME, client, 0));
        assertThat(question.source()).isEqualTo(text(client));
        assertThat(answer.target()).isEqualTo(text(router));
        assertThat(List.of(question, answer)).allMatch(Packet::isWhole);
    }

    @Test
    void whatElseThePodSendsToThatAddressGoesItsOwnWay() {
        introduce(router, client);

        assertThat(passed(true, Packet.of(Packet.UDP, end(GAME.address()), client, 0))
                        .target())
                .isEqualTo(text(client));
        assertThat(passed(true, Packet.of(Packet.TCP, GAME, client, Packet.SYN)).target())
                .isEqualTo(text(client));
    }

    @Test
    void laterFragmentsGoAsTheFirst() {
        introduce(router, client);

        passed(false, Packet.of(Packet.UDP, router, GAME, 0, 7, MORE_FRAGMENTS));
        passed(true, Packet.of(Packet.UDP, GAME, client, 0, 8, MORE_FRAGMENTS));

        assertThat(passed(false, Packet.of(Packet.UDP, router, GAME, 0, 7, 4)).source())
                .startsWith(client.address());
        assertThat(passed(true, Packet.of(Packet.UDP, GAME, client, 0, 8, 4)).target())
                .startsWith(router.address());

        Packet.End stranger = end(router.address());
        passed(false, Packet.of(Packet.UDP, stranger, GAME, 0, 7, MORE_FRAGMENTS));
        assertThat(passed(false, Packet.of(Packet.UDP, stranger, GAME, 0, 7, 4)).source())
                .startsWith(router.address());
    }

    @Test
    void routerHearsThatNobodyListens() {
        introduce(router, client);

        Packet error = passed(true, Packet.unreachable(received(router), GAME, client));

        assertThat(error.target()).startsWith(router.address());
        assertThat(error.aboutSource()).isEqualTo(text(router));
        assertThat(error.isWhole()).isTrue();
    }

    @Test
    void onlyNodesIntroduce() {
        Packet.End neighbour = end("10.77.1.11");

        assertThat(introduce(neighbour, client)).isTrue();

        assertThat(received(neighbour).source()).isEqualTo(text(neighbour));
        assertThat(passed(true, Packet.of(Packet.UDP, GAME, client, 0)).target())
                .isEqualTo(text(client));
    }

    @Test
    void noClientPassesForSomebodyInTheZone() {
        introduce(router, end("10.77.1.11"));

        assertThat(received(router).source()).isEqualTo(text(router));
    }
}
