// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.http3.DefaultHttp3DataFrame;
import io.netty.handler.codec.http3.DefaultHttp3Headers;
import io.netty.handler.codec.http3.DefaultHttp3HeadersFrame;
import io.netty.handler.codec.http3.Http3;
import io.netty.handler.codec.http3.Http3ClientConnectionHandler;
import io.netty.handler.codec.http3.Http3DataFrame;
import io.netty.handler.codec.http3.Http3Headers;
import io.netty.handler.codec.http3.Http3HeadersFrame;
import io.netty.handler.codec.http3.Http3RequestStreamInboundHandler;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** HTTP/3 in front, spoken by Netty's client; the acceptance tests bring one of another make. */
@Timeout(60)
class RouterHttp3Test {
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private RouterFixture fixture;
    private QuicChannel connection;

    @BeforeEach
    void connect(@TempDir Path folder) throws Exception {
        fixture = RouterFixture.ofThePublic(folder);
        fixture.route(fixture.backend(Backend.echoing()).port());
        QuicSslContext tls = QuicSslContextBuilder.forClient()
                .trustManager(fixture.authority.certificate())
                .applicationProtocols("h3")
                .build();
        Channel socket = new Bootstrap()
                .group(group)
                .channel(NioDatagramChannel.class)
                .handler(Http3.newQuicClientCodecBuilder()
                        .sslEngineProvider(channel -> tls.newEngine(channel.alloc(), RouterFixture.SHOP, 443))
                        .initialMaxData(1 << 18)
                        .initialMaxStreamDataBidirectionalLocal(1 << 16)
                        .build())
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        connection = QuicChannel.newBootstrap(socket)
                .handler(new Http3ClientConnectionHandler())
                .remoteAddress(fixture.router().http3Addresses().getFirst())
                .connect()
                .get();
    }

    @AfterEach
    void close() {
        connection.close().syncUninterruptibly();
        fixture.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** The status, a space, and the body. */
    private String ask(String method, String body, String... fields) throws Exception {
        StringBuilder heard = new StringBuilder();
        CompletableFuture<String> whole = new CompletableFuture<>();
        QuicStreamChannel stream = Http3.newRequestStream(connection, new Http3RequestStreamInboundHandler() {
                    @Override
                    protected void channelRead(ChannelHandlerContext ctx, Http3HeadersFrame frame) {
                        heard.append(frame.headers().status()).append(' ');
                    }

                    @Override
                    protected void channelRead(ChannelHandlerContext ctx, Http3DataFrame frame) {
                        heard.append(frame.content().toString(StandardCharsets.UTF_8));
                        frame.release();
                    }

                    @Override
                    protected void channelInputClosed(ChannelHandlerContext ctx) {
                        whole.complete(heard.toString());
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                        whole.complete("reset");
                    }
                })
                .get();
        Http3Headers headers = new DefaultHttp3Headers()
                .method(method)
                .scheme("https")
                .authority(RouterFixture.SHOP)
                .path("/a?b");
        for (int i = 0; i < fields.length; i += 2) {
            headers.add(fields[i], fields[i + 1]);
        }
        stream.writeAndFlush(new DefaultHttp3HeadersFrame(headers)).sync();
        if (!body.isEmpty()) {
            stream.writeAndFlush(new DefaultHttp3DataFrame(Unpooled.copiedBuffer(body, StandardCharsets.UTF_8)))
                    .await();
        }
        stream.shutdownOutput().await();
        return whole.get();
    }

    @Test
    void requestWithoutABodyReachesTheReplicaWithoutChunks() throws Exception {
        assertThat(ask("GET", "", "cookie", "a=1", "cookie", "b=2"))
                .startsWith("200 GET /a?b HTTP/1.1\r\nhost: " + RouterFixture.SHOP)
                .contains("cookie: a=1; b=2", "X-Forwarded-For: 127.0.0.1", "X-Forwarded-Proto: https")
                .doesNotContain("chunked");
    }

    @RepeatedTest(8)
    @Tag("slow")
    void bodiesLargerThanEveryWindowPassBothWays() throws Exception {
        String large = "0123456789".repeat(300_000);

        for (String answer : List.of(ask("POST", large), ask("POST", large, "content-length", "3000000"))) {
            assertThat(answer.replace(large, "LARGE").replace("0123456789", ""))
                    .startsWith("200 ")
                    .endsWith("\r\n\r\nLARGE");
        }
    }

    @Test
    void oneConnectionCarriesMoreRequestsThanStreamsAtATime() throws Exception {
        for (int i = 0; i < 3 * Limits.DEFAULTS.maxStreams(); i++) {
            assertThat(ask("GET", "")).startsWith("200 ");
        }
    }

    @Test
    void rulesHoldHereToo() throws Exception {
        fixture.rule("{maintenance: true}");

        assertThat(ask("GET", "")).startsWith("503 ").contains("SM-INGRESS-115");
    }

    @Test
    void firstAnswerOverTcpAnnouncesIt() {
        RawClient client = fixture.connect();

        assertThat(client.ask("GET", "/").header("alt-svc")).isEqualTo("h3=\":8443\"; ma=86400");
        assertThat(client.ask("GET", "/").header("alt-svc")).isNull();
    }
}
