// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLException;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.http.ApiRequest;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;

/**
 * Serves {@code pods/NAME/proxy} and {@code services/NAME/proxy}. It forwards a request to a pod without the caller's
 * credentials.
 */
public final class PodProxy implements ResourceService.Subresource {

    /** The limit of concurrent proxied requests. */
    static final int MAX_OPEN = 512;

    private static final String PROTOCOLS = "Sec-WebSocket-Protocol";

    private final PodTargets targets;
    private final SslContext tls;
    private final Semaphore open = new Semaphore(MAX_OPEN);

    public PodProxy(PodTargets targets) throws SSLException {
        this.targets = targets;
        // As in Kubernetes, the pod's certificate is not verified: its CA is unknown, and no server credentials are
        // sent.
        this.tls = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm("")
                .build();
    }

    @Override
    public void serve(ResourceCall call) {
        ProxyPath path = ProxyPath.of(call.http().target(), call.path().name());
        InetSocketAddress pod = call.type().plural().equals("pods")
                ? targets.ofPod(call.namespace(), path.name(), path.port())
                : targets.ofService(call.namespace(), path.name(), path.port());
        boolean reads =
                List.of(HttpMethod.GET, HttpMethod.HEAD).contains(call.http().method());
        if (path.path().isEmpty() && reads && !ProxyResponseHandler.upgrades(call.http())) {
            // Without the trailing slash, browsers would resolve relative links outside the proxy path.
            call.exchange().stream(
                            301,
                            new DefaultHttpHeaders().set(HttpHeaderNames.LOCATION, path.prefix() + "/" + path.query()))
                    .end();
            return;
        }
        String host = pod.getHostString() + ":" + pod.getPort();
        FullHttpRequest request = request(call.http(), path, host);
        if (!open.tryAcquire()) {
            throw ApiException.of(
                    429,
                    "TooManyRequests",
                    MAX_OPEN + " requests are already being proxied to pods, please try again later");
        }
        ProxyResponseHandler answer = new ProxyResponseHandler(call, path, host);
        ChannelFuture connecting = Connections.open(call.exchange().channel().eventLoop(), pod, channel -> {
            if (path.isTls()) {
                channel.pipeline().addLast(tls.newHandler(channel.alloc()));
            }
            channel.pipeline().addLast(new HttpClientCodec()).addLast(answer);
        });
        connecting.channel().closeFuture().addListener(_ -> open.release());
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                answer.ask(connecting.channel(), request);
            } else {
                answer.fail(String.valueOf(connected.cause().getMessage()));
            }
        });
    }

    private static FullHttpRequest request(ApiRequest sent, ProxyPath path, String host) {
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, sent.method(), path.beyond(), Unpooled.wrappedBuffer(sent.body()));
        HttpHeaders headers = request.headers().set(ProxyResponseHandler.endToEnd(sent.headers()));
        List.copyOf(headers.names()).stream()
                .filter(name -> name.toLowerCase(Locale.ROOT).startsWith("impersonate-"))
                .forEach(headers::remove);
        headers.remove(HttpHeaderNames.AUTHORIZATION)
                .remove(HttpHeaderNames.EXPECT)
                .remove(PROTOCOLS);
        sent.headers().getAll(PROTOCOLS).stream()
                .flatMap(line -> Arrays.stream(line.split(",", -1)))
                .map(String::strip)
                .filter(protocol -> !protocol.startsWith(PodStreams.BEARER))
                .forEach(protocol -> headers.add(PROTOCOLS, protocol));
        headers.set(HttpHeaderNames.HOST, host)
                .set("X-Forwarded-Uri", path.prefix() + path.path())
                .set("X-Forwarded-Proto", "https")
                .set(HttpHeaderNames.CONTENT_LENGTH, sent.body().length);
        if (ProxyResponseHandler.upgrades(sent)) {
            headers.set(HttpHeaderNames.CONNECTION, "Upgrade").set(HttpHeaderNames.UPGRADE, sent.header("Upgrade"));
        } else {
            headers.set(HttpHeaderNames.CONNECTION, "close");
        }
        return request;
    }
}
