// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ZoneSettings;
import net.statemesh.ingress.limit.Meter;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class EdgeNamesTest {
    private static final String CONTROL = "127.0.0.2";

    @Test
    void healthyEdgeMachinesReplaceTheControlMachinesExceptForTheApi() throws IOException {
        NameServer server;
        try (ServerSocket router = new ServerSocket(0, 4, InetAddress.ofLiteral("127.0.0.3"))) {
            server = server(CONTROL, router.getLocalPort());
            server.probeRouters(List.of(CONTROL));
            assertThat(resolve(server, "shop")).containsExactly("127.0.0.3");
            assertThat(resolve(server, "aPi")).containsExactly(CONTROL);
            assertThat(resolve(server, "ns1")).containsExactly(CONTROL);
        }
        server.probeRouters(List.of(CONTROL));
        assertThat(resolve(server, "shop"))
                .as("a flood must not move to the control machines")
                .containsExactlyInAnyOrder("127.0.0.3", "127.0.0.4");
    }

    @Test
    void aLoadBalancerKeepsItsAddress() throws IOException {
        assertThat(resolve(server("192.0.2.9", 443), "shop")).containsExactly("192.0.2.9");
    }

    private static NameServer server(String addresses, int port) {
        ZoneSettings zone = ZoneSettings.from(new ZoneSettings("z", "example.test", port, 80, "")
                .toConfigMap()
                .edit()
                .addToData(Map.of("dnsPort", "53", "addresses", addresses))
                .addToData(Map.of("controlMachines", CONTROL, "edgeMachines", "127.0.0.3,127.0.0.4"))
                .build());
        return new NameServer(
                () -> zone,
                List::of,
                _ -> List.of(),
                Meter.of(Clock.systemUTC(), 1).clients());
    }

    private static List<String> resolve(NameServer server, String label) throws IOException {
        Message query =
                Message.newQuery(Record.newRecord(Name.fromString(label + ".z.example.test."), Type.A, DClass.IN));
        InetSocketAddress client = new InetSocketAddress(CONTROL, 5353);
        EmbeddedChannel channel = new EmbeddedChannel(server.overUdp());
        channel.writeInbound(new DatagramPacket(Unpooled.wrappedBuffer(query.toWire()), client, client));
        DatagramPacket reply = channel.readOutbound();
        return new Message(ByteBufUtil.getBytes(reply.content()))
                .getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
    }
}
