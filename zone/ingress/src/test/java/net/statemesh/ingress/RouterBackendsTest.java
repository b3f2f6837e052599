// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.BackendTls;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Balancing;
import net.statemesh.ingress.route.Branching;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.Handling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backends that speak HTTPS or only HTTP/2, that are missing, or that respond before or long after an upload. */
@Timeout(60)
class RouterBackendsTest extends RoutedTest {
    private static final String LARGE = "0123456789".repeat(300_000);
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AtomicInteger resets = new AtomicInteger();

    @AfterEach
    void stopServers() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private void serve(int port, Endpoint.Transport transport) {
        fixture.serve(new ApplicationRoutes.PathClaim(
                RouterFixture.SHOP,
                "/",
                false,
                80,
                Balancing.ROUND_ROBIN,
                List.of(new Endpoint("127.0.0.1", port, "web", transport))));
    }

    /** Responds with the request's target and body. A target that begins with /sized gets a Content-Length. */
    private int echoServer(boolean http2, SslContext tls) {
        Channel server = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childHandler(initializer(channel -> {
                    if (tls != null) {
                        channel.pipeline().addLast(tls.newHandler(channel.alloc()));
                    }
                    if (http2) {
                        channel.pipeline()
                                .addLast(
                                        Http2FrameCodecBuilder.forServer().build(),
                                        new Http2MultiplexHandler(initializer(
                                                stream -> echo(stream, new Http2StreamFrameToHttpObjectCodec(true)))));
                    } else {
                        echo(channel, new HttpServerCodec());
                    }
                }))
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private static ChannelHandler initializer(Consumer<Channel> prepare) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                prepare.accept(channel);
            }
        };
    }

    private void echo(Channel channel, ChannelHandler codec) {
        channel.pipeline()
                .addLast(
                        codec,
                        new HttpObjectAggregator(2 * LARGE.length()),
                        new SimpleChannelInboundHandler<FullHttpRequest>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
                                String text =
                                        request.uri() + " " + request.content().toString(StandardCharsets.UTF_8);
                                FullHttpResponse response = new DefaultFullHttpResponse(
                                        HttpVersion.HTTP_1_1,
                                        HttpResponseStatus.OK,
                                        Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
                                if (request.uri().startsWith("/sized")) {
                                    response.headers().setInt("content-length", text.length());
                                }
                                var _ = ctx.writeAndFlush(response);
                            }

                            @Override
                            public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                                resets.addAndGet(event instanceof Http2ResetFrame ? 1 : 0);
                            }
                        });
    }

    private String post(HttpClient client, String path, HttpRequest.BodyPublisher body) throws Exception {
        return client.send(HttpRequest.newBuilder(fixture.uri(path)).POST(body).build(), BodyHandlers.ofString())
                .body();
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void backendThatSpeaksOnlyHttp2GetsOrdinaryRequests(HttpClient.Version version) throws Exception {
        serve(echoServer(true, null), new Endpoint.Transport(true, false, null));
        HttpClient client = fixture.httpClient(version);

        assertThat(fixture.connect().ask("GET", "/a?b=c").body()).isEqualTo("/a?b=c ");
        assertThat(post(client, "/sized", BodyPublishers.ofString(LARGE))).isEqualTo("/sized " + LARGE);
        assertThat(post(client, "/", BodyPublishers.fromPublisher(BodyPublishers.ofString(LARGE))))
                .isEqualTo("/ " + LARGE);
        assertThat(resets).hasValue(0);
    }

    @Test
    void httpsBackendIsVerifiedWhenAPolicyAsksForIt() throws Exception {
        String name = "web.local-1.statemesh.localhost";
        Identity identity = fixture.authority.issue(
                new Subject(name), AlternativeNames.dns(name), Usage.SERVER, Duration.ofDays(1));
        int port = echoServer(
                false,
                SslContextBuilder.forServer(identity.key(), identity.chain()).build());
        String authority = PemFiles.text(List.of(fixture.authority.certificate()));
        HttpClient client = fixture.httpClient(HttpClient.Version.HTTP_2);

        for (BackendTls accepted : Arrays.asList(null, new BackendTls(name, authority))) {
            serve(port, new Endpoint.Transport(false, true, accepted));
            fixture.restart(() -> {});
            assertThat(post(client, "/sized", BodyPublishers.ofString(LARGE))).isEqualTo("/sized " + LARGE);
        }
        for (BackendTls refused : List.of(new BackendTls("other.example", authority), new BackendTls(name, null))) {
            serve(port, new Endpoint.Transport(false, true, refused));
            assertThat(fixture.connect().ask("GET", "/sized").body()).contains("SM-INGRESS-124");
        }
    }

    private void serve(Branching branching, Refused.Extent refused, int... ports) {
        fixture.serve(RouterFixture.claim(
                RouterFixture.SHOP,
                "/",
                new Handling(Entrypoint.Protocol.HTTP, null, null, List.of(), 0, branching, refused),
                ports));
        fixture.restart(() -> {});
    }

    @Test
    void refusedPathAndMissingBackendReturn500() {
        int port = fixture.backend(Backend.answering("ok")).port();
        serve(null, Refused.Extent.PATH, port);
        assertThat(fixture.connect().ask("GET", "/").body()).contains("500", "SM-INGRESS-122");

        List<Branching.Share> shares =
                List.of(new Branching.Share(3, RouterFixture.endpoints(port)), new Branching.Share(1, List.of(), true));
        serve(new Branching(RequestMatch.ANY, shares, false), null, port);
        RawClient client = fixture.connect();
        assertThat(Stream.generate(() -> client.ask("GET", "/").status()).limit(4))
                .containsExactlyInAnyOrder(200, 200, 200, 500);
    }

    @Test
    void timeoutBelowOneSecondNeedsNoSweep() {
        Backend silent = fixture.backend(connection -> connection.in.readAllBytes());
        serve(new Branching(RequestMatch.ANY, List.of(), false, 50, null), null, silent.port());

        assertThat(fixture.connect().ask("GET", "/").body()).contains("504", "50 ms");
    }

    @Test
    void uploadMayFinishAfterItsResponseAndIsStoppedLater() throws IOException {
        fixture.rule("{maintenance: true}");
        try (RawHttp2 client = new RawHttp2(fixture.port(), fixture.sslContext())) {
            for (int stream : List.of(1, 3)) {
                client.headers(stream, false, RawHttp2.request("POST", "/"));
                assertThat(client.body(stream)).contains("SM-INGRESS-115");
            }
            client.frame(RawHttp2.DATA, RawHttp2.END_STREAM, 1, new byte[100]).frame(RawHttp2.PING, 0, 0, new byte[8]);
            assertThat(client.read().type()).isEqualTo(RawHttp2.PING);

            fixture.pass(3);

            RawHttp2.Frame reset = client.await(RawHttp2.RST_STREAM);
            assertThat(List.of(reset.stream(), reset.errorCode())).containsExactly(3, 0);
        }
    }
}
