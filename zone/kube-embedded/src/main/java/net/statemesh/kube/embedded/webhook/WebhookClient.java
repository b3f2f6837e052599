// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.proxy.Connections;
import net.statemesh.kube.embedded.proxy.PodTargets;
import net.statemesh.kube.embedded.status.ApiException;

/** Posts JSON to a webhook's {@code clientConfig} address, verifying TLS with its {@code caBundle}. */
final class WebhookClient {

    /** A patch can hold a whole object in base64. */
    static final int MAX_RESPONSE_BYTES = 4 << 20;

    private static final int MAX_CACHED_BUNDLES = 64;

    private static final int HTTPS = 443;

    private final PodTargets targets;
    private final Map<String, SslContext> byBundle = new ConcurrentHashMap<>();

    WebhookClient(PodTargets targets) {
        this.targets = targets;
    }

    /** Returns a future of the response body, which fails after the timeout. The call may block on a DNS lookup. */
    CompletableFuture<byte[]> post(JsonNode config, int timeoutSeconds, JsonNode document, EventLoop loop) {
        CompletableFuture<byte[]> answer = new CompletableFuture<byte[]>().orTimeout(timeoutSeconds, TimeUnit.SECONDS);
        try {
            URI url = new URI(url(config)).parseServerAuthority();
            int port = url.getPort() < 0 ? HTTPS : url.getPort();
            JsonNode service = config.path("service");
            InetSocketAddress address = service.isObject()
                    ? targets.ofService(
                            service.path("namespace").asText(),
                            service.path("name").asText(),
                            Integer.toString(port))
                    : new InetSocketAddress(InetAddress.getByName(url.getHost()), port);
            SslContext tls = tls(config.path("caBundle").asText(""));
            FullHttpRequest request = request(url, timeoutSeconds, document);
            ChannelFuture connecting = Connections.open(
                    loop,
                    address,
                    channel -> channel.pipeline()
                            .addLast(
                                    tls.newHandler(channel.alloc(), url.getHost(), port),
                                    new HttpClientCodec(),
                                    new HttpObjectAggregator(MAX_RESPONSE_BYTES),
                                    new ResponseHandler(request, answer)));
            connecting.addListener(connected -> {
                if (!connected.isSuccess()) {
                    answer.completeExceptionally(connected.cause());
                }
            });
            var _ = answer.whenComplete((_, _) -> {
                var _ = connecting.channel().close();
            });
        } catch (IOException | URISyntaxException | IllegalArgumentException | ApiException e) {
            answer.completeExceptionally(e);
        }
        return answer;
    }

    static String failure(JsonNode config, int timeoutSeconds, Exception failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return "Post \"" + url(config) + "?timeout=" + timeoutSeconds + "s\": "
                + (cause instanceof TimeoutException
                        ? "context deadline exceeded: no response within its timeout of " + timeoutSeconds + " s"
                        : cause.getMessage());
    }

    /** Returns the URL, whose host the certificate must match. */
    private static String url(JsonNode config) {
        JsonNode service = config.path("service");
        return service.isObject()
                ? "https://" + service.path("name").asText() + "."
                        + service.path("namespace").asText() + ".svc:"
                        + service.path("port").asInt(HTTPS)
                        + service.path("path").asText("")
                : config.path("url").asText();
    }

    private static FullHttpRequest request(URI url, int timeoutSeconds, JsonNode document) {
        String target = (url.getRawPath().isEmpty() ? "/" : url.getRawPath()) + "?timeout=" + timeoutSeconds + "s";
        byte[] body = Json.bytes(document);
        FullHttpRequest request =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, target, Unpooled.wrappedBuffer(body));
        request.headers()
                .set(HttpHeaderNames.HOST, url.getRawAuthority())
                .set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                .set(HttpHeaderNames.ACCEPT, "application/json")
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CONNECTION, "close");
        return request;
    }

    /** An empty bundle selects the system's trusted CAs. */
    private SslContext tls(String bundle) throws SSLException {
        SslContext known = byBundle.get(bundle);
        if (known != null) {
            return known;
        }
        SslContextBuilder builder =
                SslContextBuilder.forClient().sslProvider(SslProvider.JDK).endpointIdentificationAlgorithm("HTTPS");
        if (!bundle.isEmpty()) {
            builder.trustManager(
                    new ByteArrayInputStream(Base64.getMimeDecoder().decode(bundle)));
        }
        if (byBundle.size() >= MAX_CACHED_BUNDLES) {
            byBundle.clear();
        }
        SslContext made = builder.build();
        byBundle.put(bundle, made);
        return made;
    }

    private static final class ResponseHandler extends SimpleChannelInboundHandler<FullHttpResponse> {

        private final FullHttpRequest request;
        private final CompletableFuture<byte[]> result;

        ResponseHandler(FullHttpRequest request, CompletableFuture<byte[]> result) {
            this.request = request;
            this.result = result;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            var _ = context.writeAndFlush(request);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            if (response.status().code() / 100 == 2 && response.decoderResult().isSuccess()) {
                result.complete(ByteBufUtil.getBytes(response.content()));
            } else {
                result.completeExceptionally(new IOException("it returned " + response.status()));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            result.completeExceptionally(new IOException("it closed the connection"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            result.completeExceptionally(cause);
        }
    }
}
