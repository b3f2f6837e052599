// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.dns.Answer;
import net.statemesh.dns.Authority;
import net.statemesh.dns.Replies;
import net.statemesh.dns.ServiceNames;
import net.statemesh.dns.ServiceNames.Endpoint;
import net.statemesh.dns.ZoneNames;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Questions over real sockets of loopback, to our server and to one that plays the rest of the world. */
class DnsServerTest {
    private static final Name OUTSIDE = Name.fromConstantString("smtp.example.com.");
    private static final ZoneNames NAMES = ZoneNames.of(List.of(
            new ServiceNames(
                    "team",
                    "db",
                    List.of(),
                    "",
                    List.of(),
                    IntStream.range(0, 100)
                            .mapToObj(i -> new Endpoint("10.64.1." + i, "", List.of()))
                            .toList()),
            new ServiceNames("team", "mail", List.of(), "smtp.example.com", List.of(), List.of())));

    private DatagramSocket world;
    private ZoneNames names = NAMES;
    private boolean mayAsk = true;
    private DnsServer server;

    @BeforeEach
    void start() throws IOException {
        world = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Thread.ofVirtual().start(this::playWorld);
        // The server binds the same port for TCP and UDP, and an ephemeral TCP port may be taken for UDP.
        server = open(FreePorts.one());
    }

    private DnsServer open(int port) throws IOException {
        return DnsServer.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                new QueryResolver(
                        new Authority("eu-1", address -> true, "192.0.2.1"),
                        () -> names,
                        new Upstream(() -> List.of((InetSocketAddress) world.getLocalSocketAddress()))),
                client -> mayAsk);
    }

    @AfterEach
    void stop() {
        server.close();
        world.close();
    }

    @Test
    void aSuccessorCanBindThePortAsSoonAsTheServerIsClosed() throws IOException {
        int port = server.port();
        for (int restart = 0; restart < 20; restart++) {
            server.close();
            server = open(port);
            assertThat(ask("db.team.svc.cluster.local", false).getRcode()).isEqualTo(Rcode.NOERROR);
        }
    }

    @Test
    void longAnswersComeInFullOverTcp() throws IOException {
        Message cut = ask("db.team.svc.cluster.local", false);
        assertThat(cut.getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(cut.getSection(Section.ANSWER)).hasSizeBetween(20, 99);
        assertThat(ask("db.team.svc.cluster.local", true).getSection(Section.ANSWER))
                .hasSize(100);
    }

    @Test
    void otherNamesAreAskedElsewhere() throws IOException {
        assertThat(addresses(ask("smtp.example.com", false))).containsExactly("192.0.2.25");
        assertThat(ask("missing.example.com", false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void anAliasComesWithWhatItLeadsTo() throws IOException {
        Message reply = ask("mail.team.svc.cluster.local", false);
        assertThat(reply.getSection(Section.ANSWER)).extracting(Record::getType).containsExactly(Type.CNAME, Type.A);
        assertThat(addresses(reply)).containsExactly("192.0.2.25");
    }

    @Test
    void whoHasNeverSeenTheZoneDeniesNothing() throws IOException {
        names = ZoneNames.NONE;
        assertThat(ask("db.team.svc.cluster.local", false).getRcode()).isEqualTo(Rcode.SERVFAIL);
        assertThat(ask("mail.team.svc.cluster.local", true).getRcode()).isEqualTo(Rcode.SERVFAIL);
    }

    @Test
    void strangersAreRefused() throws IOException {
        mayAsk = false;
        assertThat(ask("db.team.svc.cluster.local", false).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(ask("smtp.example.com", true).getRcode()).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void garbageIsNotAnsweredAndHarmsNobody() throws IOException {
        try (DatagramSocket client = new DatagramSocket()) {
            for (byte[] garbage : List.of(new byte[0], new byte[] {1, 2, 3}, new byte[600])) {
                client.send(
                        new DatagramPacket(garbage, garbage.length, InetAddress.getLoopbackAddress(), server.port()));
            }
        }
        assertThat(ask("db.team.svc.cluster.local", false).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    private Message ask(String name, boolean overTcp) throws IOException {
        SimpleResolver resolver =
                new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        resolver.setTCP(overTcp);
        resolver.setIgnoreTruncation(true);
        resolver.setEDNS(-1);
        return resolver.send(
                Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), Type.A, DClass.IN)));
    }

    private static List<String> addresses(Message reply) {
        return reply.getSection(Section.ANSWER).stream()
                .filter(ARecord.class::isInstance)
                .map(record -> ((ARecord) record).getAddress().getHostAddress())
                .toList();
    }

    private void playWorld() {
        byte[] buffer = new byte[512];
        while (!world.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                world.receive(packet);
                Message query = new Message(Arrays.copyOf(buffer, packet.getLength()));
                Name asked = query.getQuestion().getName();
                boolean known = asked.equals(OUTSIDE);
                byte[] reply = Replies.of(
                                query,
                                new Answer(
                                        known ? Rcode.NOERROR : Rcode.NXDOMAIN,
                                        known
                                                ? List.of(new ARecord(
                                                        asked, DClass.IN, 60, new byte[] {(byte) 192, 0, 2, 25}))
                                                : List.of(),
                                        List.of(),
                                        new SOARecord(OUTSIDE, DClass.IN, 60, OUTSIDE, OUTSIDE, 1, 1, 1, 1, 1),
                                        null))
                        .toWire();
                world.send(new DatagramPacket(reply, reply.length, packet.getSocketAddress()));
            } catch (IOException e) {
                // closed
            }
        }
    }
}
