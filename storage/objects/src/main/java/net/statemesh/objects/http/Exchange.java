// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** One request and its response. The target and the header values have one character per byte. */
public final class Exchange {
    /** An unread body up to this size is discarded, so that the connection can be used again. */
    private static final long MAX_DISCARDED_BYTES = 256 << 10;
    /** This much of a document is copied after the headers, so that a short response takes one write. */
    private static final int MAX_COPIED_BYTES = 32 << 10;

    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(US_ASCII);

    private final Connection connection;
    private final HttpRequest request;
    private final HttpHeaders responseHeaders = new DefaultHttpHeaders();
    private final Body body = new Body();
    private boolean awaitsContinue;
    private boolean hasResponded;
    private boolean keepsAlive;

    Exchange(Connection connection, HttpRequest request) {
        this.connection = connection;
        this.request = request;
        this.awaitsContinue = HttpUtil.is100ContinueExpected(request);
    }

    public String method() {
        return request.method().name();
    }

    public String target() {
        return request.uri();
    }

    public HttpHeaders headers() {
        return request.headers();
    }

    /** Returns -1 for a chunked body. */
    public long contentLength() {
        return HttpUtil.isTransferEncodingChunked(request) ? -1 : HttpUtil.getContentLength(request, 0L);
    }

    /** The first read sends {@code 100 Continue} to a client that waits for it. */
    public InputStream body() {
        return body;
    }

    /** Sets a response header, or does nothing if the value is null. */
    public Exchange set(String name, @Nullable Object value) {
        if (value != null) {
            responseHeaders.set(name, value.toString());
        }
        return this;
    }

    public boolean hasResponded() {
        return hasResponded;
    }

    public void respond(int status) throws IOException {
        respond(status, 0, ByteBuffer.allocate(0));
    }

    public void respond(int status, String contentType, byte[] content) throws IOException {
        int beginning = Math.min(content.length, MAX_COPIED_BYTES);
        set("Content-Type", contentType).respond(status, content.length, ByteBuffer.wrap(content, 0, beginning));
        if (!method().equals("HEAD")) {
            write(ByteBuffer.wrap(content, beginning, content.length - beginning));
        }
    }

    /**
     * Sends the headers together with the beginning of the content. {@link #write} and {@link #transfer} send the rest.
     */
    public void respond(int status, long contentLength, ByteBuffer beginning) throws IOException {
        long requestBytes = contentLength();
        if (requestBytes == 0) {
            // botocore mishandles the next response on a connection if it sent an empty body and got no 100 Continue.
            sendContinue();
        }
        hasResponded = true;
        keepsAlive = HttpUtil.isKeepAlive(request)
                && (body.isComplete || (!awaitsContinue && requestBytes >= 0 && requestBytes <= MAX_DISCARDED_BYTES));
        StringBuilder head = new StringBuilder(512)
                .append("HTTP/1.1 ")
                .append(HttpResponseStatus.valueOf(status))
                .append("\r\n");
        responseHeaders.forEach(header -> head.append(header.getKey())
                .append(": ")
                .append(header.getValue())
                .append("\r\n"));
        if (status != 204 && status != 304) {
            head.append("Content-Length: ").append(contentLength).append("\r\n");
        }
        if (!keepsAlive || !request.protocolVersion().isKeepAliveDefault()) {
            head.append(keepsAlive ? "Connection: keep-alive\r\n" : "Connection: close\r\n");
        }
        byte[] bytes = head.append("\r\n").toString().getBytes(ISO_8859_1);
        ByteBuffer content = method().equals("HEAD") ? ByteBuffer.allocate(0) : beginning;
        connection.write(ByteBuffer.allocate(bytes.length + content.remaining())
                .put(bytes)
                .put(content)
                .flip());
    }

    public void write(ByteBuffer content) throws IOException {
        connection.write(content);
    }

    public void transfer(FileChannel file, long position, long length) throws IOException {
        connection.transfer(file, position, length);
    }

    /** Returns whether the connection can carry another request. */
    boolean finish() throws IOException {
        while (keepsAlive && body.fill()) {
            body.chunk.skipBytes(body.chunk.readableBytes());
        }
        body.chunk.release();
        return keepsAlive;
    }

    private void sendContinue() throws IOException {
        if (awaitsContinue) {
            awaitsContinue = false;
            connection.write(ByteBuffer.wrap(CONTINUE));
        }
    }

    private final class Body extends InputStream {
        private ByteBuf chunk = Unpooled.EMPTY_BUFFER;
        private boolean isComplete;

        @Override
        public int read() throws IOException {
            return fill() ? chunk.readUnsignedByte() : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int count = Math.min(length, chunk.readableBytes());
            chunk.readBytes(into, offset, count);
            return count;
        }

        boolean fill() throws IOException {
            while (!chunk.isReadable() && !isComplete) {
                sendContinue();
                chunk.release();
                chunk = Unpooled.EMPTY_BUFFER;
                HttpContent content = connection.nextContent();
                chunk = content.content();
                isComplete = content instanceof LastHttpContent;
            }
            return chunk.isReadable();
        }
    }
}
