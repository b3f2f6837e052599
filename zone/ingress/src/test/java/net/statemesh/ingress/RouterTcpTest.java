// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import net.statemesh.identity.PemFiles;
import net.statemesh.ingress.opening.Postgres;
import net.statemesh.ingress.route.Handling;
import net.statemesh.machine.FreePorts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections that are relayed by the name in their ClientHello. */
@Timeout(60)
class RouterTcpTest extends RoutedTest {
    private static final Backend.Script ECHO = connection -> connection.in.transferTo(connection.out);

    private void relay(
            Entrypoint.Protocol protocol, Entrypoint.@Nullable ProxyProtocol proxy, String rules, int... ports) {
        fixture.serve(RouterFixture.claim(
                RouterFixture.SHOP, "/", Handling.of(protocol, proxy, RulesJson.read(rules)), ports));
    }

    /** Of the JDK's client, in one record. */
    private byte[] hello(String name) throws SSLException {
        SSLEngine engine = fixture.sslContext().createSSLEngine(name, 443);
        engine.setUseClientMode(true);
        ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), out);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static byte[] inRecordsOf(int size, byte[] hello) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int at = 5; at < hello.length; at += size) {
            int length = Math.min(size, hello.length - at);
            all.writeBytes(new byte[] {22, 3, 1, (byte) (length >> 8), (byte) length});
            all.write(hello, at, length);
        }
        return all.toByteArray();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100, 16_384})
    void bytesPassUntouchedHoweverTheHelloIsCut(int recordBytes) throws IOException {
        relay(Entrypoint.Protocol.PASSTHROUGH, null, "{}", fixture.backend(ECHO).port());
        byte[] sent = inRecordsOf(recordBytes, hello(RouterFixture.SHOP.toUpperCase(Locale.ROOT)));

        try (RawClient client = RawClient.plain(fixture.port())) {
            client.socket.setTcpNoDelay(true);
            text(sent).chars().forEach(each -> client.send(Character.toString(each)));
            client.socket.shutdownOutput();
            assertThat(client.in.readAllBytes()).isEqualTo(sent);
        }
    }

    @Test
    void clientThatHasEndedItsHalfGetsMoreThanItsSocketHolds() throws IOException {
        int bytes = 64 << 20;
        Backend.Script late = connection -> {
            connection.in.readAllBytes();
            connection.out.write(new byte[bytes]);
        };
        relay(Entrypoint.Protocol.PASSTHROUGH, null, "{}", fixture.backend(late).port());

        try (RawClient client = RawClient.plain(fixture.port())) {
            client.send(text(hello(RouterFixture.SHOP))).socket.shutdownOutput();
            assertThat(client.in.transferTo(OutputStream.nullOutputStream())).isEqualTo(bytes);
        }
    }

    @Test
    void bytesAreCountedWhileTheConnectionIsOpen() throws IOException {
        relay(Entrypoint.Protocol.PASSTHROUGH, null, "{}", fixture.backend(ECHO).port());
        assertThat(fixture.router().takeDeliveredBytes()).isEmpty();
        byte[] hello = hello(RouterFixture.SHOP);

        try (RawClient client = RawClient.plain(fixture.port())) {
            assertThat(client.send(text(hello)).in.readNBytes(hello.length)).isEqualTo(hello);
            assertThat(fixture.router().takeDeliveredBytes().values()).containsExactly((long) hello.length);
        }
    }

    @Test
    void muchPassesBothWaysAtOnceAndTheAnswerOutlivesTheClientsHalf() throws Exception {
        relay(Entrypoint.Protocol.PASSTHROUGH, null, "{}", fixture.backend(ECHO).port());
        byte[] much = new byte[32 << 20];
        new Random(1).nextBytes(much);
        byte[] hello = hello(RouterFixture.SHOP);
        System.arraycopy(hello, 0, much, 0, hello.length);

        try (RawClient client = RawClient.plain(fixture.port())) {
            FutureTask<byte[]> heard = new FutureTask<>(client.in::readAllBytes);
            Thread.startVirtualThread(heard);
            client.socket.getOutputStream().write(much);
            client.socket.shutdownOutput();
            assertThat(Arrays.mismatch(heard.get(), much)).isEqualTo(-1);
        }
    }

    /** A browser would send the requests for all hosts of the wildcard certificate, with the console's cookie, over that connection. */
    @Test
    void tcpEntrypointNeverNegotiatesHttp2() throws IOException {
        relay(Entrypoint.Protocol.TCP, null, "{}", fixture.backend(ECHO).port());

        try (SSLSocket socket =
                (SSLSocket) fixture.sslContext().getSocketFactory().createSocket("127.0.0.1", fixture.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(RouterFixture.SHOP)));
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();

            assertThat(socket.getApplicationProtocol()).isEmpty();
        }
    }

    @Test
    void replicaMaySpeakFirstBehindTlsThatTheRouterEnds() throws IOException {
        Backend greeter = fixture.backend(connection -> {
            connection.write("welcome\n");
            connection.write(connection.readLine() + "|" + connection.readLine());
        });
        relay(Entrypoint.Protocol.TCP, Entrypoint.ProxyProtocol.V1, "{}", FreePorts.one(), greeter.port());
        RawClient client = fixture.connect();

        assertThat(client.in.readNBytes(8)).asString().isEqualTo("welcome\n");
        assertThat(client.send("hello\n").in.readAllBytes())
                .asString()
                .isEqualTo("PROXY TCP4 127.0.0.1 127.0.0.1 %d %d|hello", client.socket.getLocalPort(), fixture.port());
    }

    @Test
    void clientThatABalancerNamesIsNamedToTheReplica() throws IOException {
        fixture.edge(Map.of("proxyFrom", "127.0.0.1"));
        relay(
                Entrypoint.Protocol.PASSTHROUGH,
                Entrypoint.ProxyProtocol.V2,
                "{}",
                fixture.backend(ECHO).port());
        String hello = text(hello(RouterFixture.SHOP));
        String header = text(HexFormat.of()
                .parseHex("0d0a0d0a000d0a515549540a2111000c" + "c0000201" + "c0000202" + "0001" + "01bb"));

        try (RawClient client = RawClient.plain(fixture.port())) {
            client.send("PROXY TCP4 192.0.2.1 192.0.2.2 1 443\r\n" + hello)
                    .socket
                    .shutdownOutput();
            assertThat(text(client.in.readAllBytes())).isEqualTo(header + hello);
        }
    }

    @Test
    void whoNeverFinishesHandshakesGetsNoMoreAndOthersDo() throws IOException {
        fixture.edge(Map.of("proxyFrom", "127.0.0.1"));
        String hello = text(hello(RouterFixture.SHOP));
        int begun = 0;
        while (begun < 1000 && isAnsweredAndLeft("192.0.2.1", hello)) {
            begun++;
        }

        // the router counts a connection a moment after it has closed it
        assertThat(begun).isBetween(401, 450);
        assertThat(isAnsweredAndLeft("192.0.2.2", hello)).isTrue();
        fixture.clock.advance(Duration.ofSeconds(2));
        assertThat(isAnsweredAndLeft("192.0.2.1", hello)).isTrue();
    }

    private boolean isAnsweredAndLeft(String from, String hello) throws IOException {
        try (RawClient client = RawClient.plain(fixture.port())) {
            int recordType = client.send("PROXY TCP4 " + from + " 192.0.2.9 1 443\r\n" + hello)
                    .in
                    .read();
            client.socket.shutdownOutput();
            client.in.readAllBytes();
            return recordType == hello.charAt(0);
        }
    }

    @Test
    void postgresIsAskedForTlsAsTheRouterWas() throws IOException {
        Backend postgres = fixture.backend(connection -> {
            connection.write(new DataInputStream(connection.in).readLong() == Postgres.TLS_REQUEST ? "S" : "E");
            ECHO.serve(connection);
        });
        relay(Entrypoint.Protocol.PASSTHROUGH, null, "{}", postgres.port());
        byte[] hello = hello(RouterFixture.SHOP);

        try (RawClient client = RawClient.plain(fixture.port())) {
            DataOutputStream out = new DataOutputStream(client.socket.getOutputStream());
            out.writeLong(Postgres.GSS_REQUEST);
            assertThat(client.in.read()).isEqualTo('N');
            out.writeLong(Postgres.TLS_REQUEST);
            assertThat(client.in.read()).isEqualTo('S');
            assertThat(client.send(text(hello)).in.readNBytes(hello.length)).isEqualTo(hello);
        }
    }

    @Test
    void postgresClientWithoutTlsIsToldWhatToDo() throws IOException {
        try (RawClient client = RawClient.plain(fixture.port())) {
            assertThat(text(client.send("\0\0\0\u0009\0\3\0\0\0").in.readAllBytes()))
                    .startsWith("E")
                    .contains("sslmode=require");
        }
    }

    @Test
    void httpNeverReachesATcpEntrypointAndBrowsersAreSentToAConnectionOfItsOwn() {
        Backend replica = fixture.backend(ECHO);
        relay(Entrypoint.Protocol.PASSTHROUGH, null, "{}", replica.port());

        assertThat(fixture.connect("other.local-1.statemesh.localhost")
                        .ask("GET", "/")
                        .status())
                .isEqualTo(421);
        assertThat(replica.connections).hasValue(0);
    }

    @Test
    void rulesKeepConnectionsOut() {
        Backend replica = fixture.backend(ECHO);
        relay(Entrypoint.Protocol.TCP, null, "{allowFrom: ['192.0.2.1']}", replica.port());
        assertThatThrownBy(fixture::connect).hasMessageContaining("access_denied");

        String pem = PemFiles.text(List.of(fixture.authority.certificate())).replace("\n", "\\n");
        relay(Entrypoint.Protocol.TCP, null, "{clientAuthority: '" + pem + "'}", replica.port());
        assertThat(fixture.connect().isAtEnd()).isTrue();
        assertThat(replica.connections).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void connectionClosesWithItsRoute(boolean replicaHasAnotherRoute) throws IOException {
        int port = fixture.backend(ECHO).port();
        relay(Entrypoint.Protocol.TCP, null, "{}", port);
        RawClient client = fixture.connect();
        assertThat(client.send("a").in.read()).isEqualTo('a');

        if (replicaHasAnotherRoute) {
            fixture.serve(RouterFixture.claim("other.local-1.statemesh.localhost", "/", Handling.PLAIN, port));
        } else {
            fixture.serve();
        }
        fixture.pass(5);

        assertThat(client.isAtEnd()).isTrue();
    }

    @Test
    void connectionSurvivesARecreatedRouteAndDrainsDuringAnUpdate() throws IOException {
        int port = fixture.backend(ECHO).port();
        relay(Entrypoint.Protocol.TCP, null, "{}", port);
        RawClient client = fixture.connect();
        assertThat(client.send("a").in.read()).isEqualTo('a');

        fixture.serve();
        fixture.pass(4);
        relay(Entrypoint.Protocol.TCP, null, "{}");
        fixture.pass(10);
        relay(Entrypoint.Protocol.TCP, null, "{}", fixture.backend(ECHO).port());
        fixture.pass(10);

        assertThat(client.send("b").in.read()).isEqualTo('b');
    }

    @Test
    void connectionOutlivesChangesOfRoutesAndEndsWhenIdleOrWithItsNode() throws IOException {
        int port = fixture.backend(ECHO).port();
        relay(Entrypoint.Protocol.TCP, null, "{timeoutSeconds: 5}", port);
        RawClient idle = fixture.connect();
        assertThat(idle.send("a").in.read()).isEqualTo('a');
        relay(Entrypoint.Protocol.TCP, null, "{}", port, FreePorts.one());
        RawClient lasting = fixture.connect();
        assertThat(idle.send("b").in.read()).isEqualTo('b');

        fixture.pass(5);
        assertThat(idle.isAtEnd()).isTrue();
        assertThat(lasting.send("c").in.read()).isEqualTo('c');
        fixture.lose(port);
        assertThat(lasting.isAtEnd()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1\r\n", "\026\3\1\377\377", "\026\3\1\0\4\1\0\0\0", "\026\3\1\0\4\2\0\0\0"})
    void whatIsNoHelloEndsItsConnection(String bytes) throws IOException {
        try (RawClient client = RawClient.plain(fixture.port())) {
            assertThat(client.send(bytes).isAtEnd()).isTrue();
        }
    }
}
