// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.error.StateMeshException;

/**
 * One request and its response. The default headers forbid caching, scripts, framing and use by other origins; a
 * handler can replace them. Only {@link #abort}, {@link #cancel} and {@link #isStreaming} are thread-safe.
 */
public final class Exchange {
    private static final long WRITE_SECONDS = 60;

    private final Channel channel;
    private final HttpRequest head;
    private final byte[] body;
    private final HttpHeaders response = new DefaultHttpHeaders()
            .set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox")
            .set("X-Content-Type-Options", "nosniff")
            .set("X-Frame-Options", "DENY")
            .set("Cross-Origin-Resource-Policy", "same-origin")
            .set("Cross-Origin-Opener-Policy", "same-origin")
            .set("Origin-Agent-Cluster", "?1")
            .set("Referrer-Policy", "same-origin")
            .set("Cache-Control", "no-store");
    private boolean started;
    private volatile boolean streaming;
    private volatile boolean finished;

    Exchange(Channel channel, HttpRequest head, byte[] body) {
        this.channel = channel;
        this.head = head;
        this.body = body;
    }

    public String method() {
        return head.method().name();
    }

    /** Returns the path and the query as they were sent. */
    public String target() {
        return head.uri();
    }

    /** Returns the path without decoding it. */
    public String path() {
        return new QueryStringDecoder(head.uri()).rawPath();
    }

    /** Returns the first value of a query parameter, or the empty string. */
    public String parameter(String name) {
        try {
            return new QueryStringDecoder(head.uri())
                    .parameters()
                    .getOrDefault(name, List.of(""))
                    .getFirst();
        } catch (IllegalArgumentException _) {
            throw LoginErrors.error(ConsoleErrors.INVALID, "The query has an invalid percent-encoding.");
        }
    }

    /** Returns all values of a header with commas between them, or the empty string. */
    public String header(String name) {
        return String.join(",", head.headers().getAll(name));
    }

    /**
     * Returns empty also if the name appears twice, because one of the values cannot be the console's. The name must
     * match exactly: a lenient parser reads {@code ,__Host-x}, which any host of the domain can set, as
     * {@code __Host-x}.
     */
    public Optional<String> cookie(String name) {
        List<String> values = head.headers().getAll("Cookie").stream()
                .flatMap(line -> Stream.of(line.split("; ?", -1)))
                .filter(cookie -> cookie.startsWith(name + "="))
                .map(cookie -> cookie.substring(name.length() + 1))
                .toList();
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    public byte[] body() {
        return body;
    }

    public JsonNode json() {
        return Json.parse(body);
    }

    /** For requests that need only a few fields. A parsed body takes many times its size in memory. */
    public JsonNode smallJson() {
        if (body.length > Connection.FREE_BODY_BYTES) {
            throw ConsoleErrors.tooLarge(Connection.FREE_BODY_BYTES);
        }
        return json();
    }

    public Exchange setHeader(String name, String value) {
        response.set(name, value);
        return this;
    }

    /**
     * Sets a cookie that scripts cannot read. Its name must begin with {@code __Host-}, so that other hosts of the
     * domain cannot set it.
     */
    public void setCookie(String name, String value, Duration lifetime, String sameSite) {
        response.add(
                "Set-Cookie",
                name + "=" + value + "; Max-Age=" + lifetime.toSeconds() + "; Path=/; Secure; HttpOnly; SameSite="
                        + sameSite);
    }

    public void send(JsonNode document) {
        send(200, document);
    }

    public void send(int status, JsonNode document) {
        send(status, "application/json", document.toString().getBytes(UTF_8));
    }

    public void sendNoContent() {
        send(204, "text/plain", new byte[0]);
    }

    public void redirect(String location) {
        setHeader("Location", location).send(303, "text/plain", new byte[0]);
    }

    public void send(int status, String contentType, byte[] content) {
        response.set("Content-Type", contentType).setInt("Content-Length", content.length);
        started = true;
        finish(new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(status),
                Unpooled.wrappedBuffer(content),
                response,
                EmptyHttpHeaders.INSTANCE));
    }

    /** Sends the status and headers of a response, whose body follows with {@link #write} and {@link #end}. */
    public void begin(int status, String contentType) throws IOException, InterruptedException {
        HttpResponse start = new DefaultHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), response.set("Content-Type", contentType));
        HttpUtil.setTransferEncodingChunked(start, true);
        started = true;
        streaming = status < HttpResponseStatus.BAD_REQUEST.code();
        awaitWritten(channel.writeAndFlush(start));
    }

    /** Returns when the bytes are written, so that a slow client holds no more than one piece in memory. */
    public void write(byte[] bytes, int length) throws IOException, InterruptedException {
        awaitWritten(channel.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(bytes, 0, length))));
    }

    public void end() {
        finish(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    /** Closes the connection, which tells the client that the response is incomplete. Any thread may call it. */
    public void abort() {
        var _ = channel.close();
    }

    /**
     * Aborts an unfinished response. After a finished one, the connection may already carry the client's next request.
     */
    public void cancel() {
        if (!finished) {
            abort();
        }
    }

    /** Returns whether a WebSocket or a streamed response has begun. An error response does not count. */
    public boolean isStreaming() {
        return streaming;
    }

    public boolean wantsWebSocket() {
        return header("Upgrade").equalsIgnoreCase("websocket");
    }

    public BinarySocket upgrade(String subprotocol) throws IOException, InterruptedException {
        started = true;
        streaming = true;
        return BinarySocket.accept(channel, head, subprotocol);
    }

    void refuse(StateMeshException error) {
        if (!started) {
            send(ConsoleErrors.status(error), ConsoleErrors.document(error));
        }
    }

    boolean isFinished() {
        return finished;
    }

    private void finish(Object last) {
        finished = true;
        var _ = channel.writeAndFlush(last).addListener(written -> {
            if (!written.isSuccess() || !HttpUtil.isKeepAlive(head)) {
                abort();
            }
        });
    }

    static void awaitWritten(ChannelFuture write) throws IOException, InterruptedException {
        if (!write.await(WRITE_SECONDS, TimeUnit.SECONDS) || !write.isSuccess()) {
            throw new IOException("the client does not read the response", write.cause());
        }
    }
}
