// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.ApiException;
import org.jspecify.annotations.Nullable;

/** Answers one request: either one whole response or the head of a stream. Safe from any thread. */
public final class Exchange {
    private static final int MAX_WARNING_CHARS = 1024;

    /** A client of a watch has nothing to send but pings and its goodbye. */
    private static final int MAX_FRAME_BYTES = 64 << 10;

    private static final String BINARY = "binary.k8s.io";
    private static final String BASE64 = "base64.binary.k8s.io";

    private final Channel channel;
    private final Channel connection;
    private final boolean keepAlive;
    private final HttpServer server;
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean isWorthRepeating = true;
    private String allowed = "";

    Exchange(HttpServer server, Channel channel, Channel connection, boolean keepAlive) {
        this.server = server;
        this.channel = channel;
        this.connection = connection;
        this.keepAlive = keepAlive;
    }

    /** Says that the caller's credentials were accepted: the connection may stay. */
    public void clientIsKnown() {
        connection.attr(ExchangeHandler.KNOWN).set(true);
    }

    /** Adds a {@code Warning} header (RFC 7234, code 299) to the answer. */
    public void warn(String text) {
        // the text may quote the request, and a header can hold neither control characters nor much text
        String shown = text.length() > MAX_WARNING_CHARS ? text.substring(0, MAX_WARNING_CHARS) + "..." : text;
        warnings.add("299 - \""
                + shown.replaceAll("\\p{Cntrl}", " ").replace("\\", "\\\\").replace("\"", "\\\"") + '"');
    }

    /**
     * Waits for somebody outside the server. Meanwhile the request leaves its place to others, so that nobody who is slow stops the zone.
     * Only for the thread that serves the request; refuses with 429 when too many wait.
     */
    public <T> T waitAside(ApiRequest request, Supplier<T> waiting) {
        return server.aside(request.body().length, waiting);
    }

    public void json(int status, JsonNode body) {
        send(status, "application/json", Json.bytes(body));
    }

    /** Answers with the Status of a refusal. */
    public void refuse(ApiException refusal) {
        allowed = String.join(", ", refusal.allowedMethods());
        // clients repeat by themselves what has a Retry-After; a refusal with causes is for their users to see
        isWorthRepeating = !refusal.details().has("causes") || refusal.details().has("retryAfterSeconds");
        json(refusal.code(), refusal.status());
    }

    public void text(int status, String body) {
        send(status, "text/plain; charset=utf-8", body.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    public void send(int status, String contentType, byte[] body) {
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
        head(response, contentType);
        HttpUtil.setContentLength(response, body.length);
        finish(response);
    }

    /** Sends a head whose body follows piece by piece through the channel. */
    public Stream stream(int status, String contentType) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        head(response, contentType);
        HttpUtil.setTransferEncodingChunked(response, true);
        return begin(response);
    }

    /** The same with headers of the caller's own; without a length among them, the body is chunked. */
    public Stream stream(int status, HttpHeaders headers) {
        HttpResponse response =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), headers);
        HttpUtil.setTransferEncodingChunked(response, !HttpUtil.isContentLengthSet(response));
        return begin(response);
    }

    private Stream begin(HttpResponse response) {
        HttpUtil.setKeepAlive(response, keepAlive);
        var _ = channel.writeAndFlush(response);
        return new Stream(channel, keepAlive);
    }

    /**
     * Answers with a stream in the form that the request asks for: over a WebSocket (RFC 6455) every piece is one frame, else the body is
     * chunked.
     *
     * @param contentType text is sent in text frames, anything else in binary ones unless the client wants them as base64
     */
    public Stream stream(ApiRequest request, String contentType) {
        if (request.http2() || !request.header("Upgrade").equalsIgnoreCase("websocket")) {
            return stream(200, contentType);
        }
        boolean text = contentType.equals("application/json");
        boolean base64 = firstProtocol(request).equals(BASE64);
        return webSocket(
                request,
                text ? null : BINARY + "," + BASE64,
                text
                        ? WebSocketStream.Frames.TEXT
                        : base64 ? WebSocketStream.Frames.BASE64 : WebSocketStream.Frames.BINARY);
    }

    /** The first of the protocols offered that a stream of bytes can have; empty when none is. */
    private static String firstProtocol(ApiRequest request) {
        return Arrays.stream(request.header("Sec-WebSocket-Protocol").split(",", -1))
                .map(String::strip)
                .filter(each -> each.equals(BINARY) || each.equals(BASE64))
                .findFirst()
                .orElse("");
    }

    private Stream webSocket(ApiRequest request, @Nullable String protocols, WebSocketStream.Frames frames) {
        var upgrade = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                request.method(),
                request.target(),
                Unpooled.EMPTY_BUFFER,
                request.headers(),
                EmptyHttpHeaders.INSTANCE);
        WebSocketServerHandshaker handshaker = new WebSocketServerHandshakerFactory(
                        request.target(), protocols, false, MAX_FRAME_BYTES)
                .newHandshaker(upgrade);
        if (handshaker == null) {
            throw ApiException.badRequest(
                    "WebSocket version " + request.header("Sec-WebSocket-Version") + " is not supported; accepted: 13");
        }
        // what is written before the handshake is through has to wait: let there be little of it
        writable(false);
        WebSocketStream framing = new WebSocketStream(frames);
        channel.pipeline().replace(ExchangeHandler.class, "websocket", framing);
        channel.eventLoop().execute(() -> {
            handshaker.handshake(channel, upgrade).addListener(done -> {
                framing.open();
                writable(true);
            });
        });
        return new Stream(channel, false);
    }

    /**
     * Ends HTTP on this connection: from here on its raw bytes belong to the caller. Only for HTTP/1.1, on the event loop, before
     * anything was answered.
     */
    public Channel takeOver() {
        var pipeline = channel.pipeline();
        pipeline.remove(ExchangeHandler.class);
        pipeline.remove(IdleStateHandler.class);
        pipeline.remove(HttpServerCodec.class);
        return channel;
    }

    /** The connection (HTTP/1.1) or stream (HTTP/2) of this request. */
    public Channel channel() {
        return channel;
    }

    private void writable(boolean value) {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        if (buffer != null) {
            buffer.setUserDefinedWritability(1, value);
        }
    }

    private void head(HttpResponse response, String contentType) {
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
        response.headers().set(HttpHeaderNames.CACHE_CONTROL, "no-cache, private");
        warnings.forEach(warning -> response.headers().add("Warning", warning));
        if (!allowed.isEmpty()) {
            response.headers().set(HttpHeaderNames.ALLOW, allowed);
        }
        if (response.status().code() == 429 && isWorthRepeating) {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, "1");
        }
    }

    private void hangUp() {
        var _ = channel.close();
    }

    private void finish(DefaultFullHttpResponse response) {
        HttpUtil.setKeepAlive(response, keepAlive);
        var sent = channel.writeAndFlush(response);
        if (!keepAlive) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
        if (response.content().readableBytes() > HttpServer.WRITE_HIGH_WATER_BYTES) {
            // what a client does not read stays in memory: not for ever
            var deadline =
                    channel.eventLoop().schedule(this::hangUp, HttpLimits.REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            sent.addListener(done -> deadline.cancel(false));
        }
    }
}
