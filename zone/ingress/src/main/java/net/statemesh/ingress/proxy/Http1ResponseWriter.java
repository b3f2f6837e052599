// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.MessageHead;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;
import org.jspecify.annotations.Nullable;

/**
 * Writes responses to an HTTP/1 client. The headers and the start of the body share a buffer, so a small response takes
 * one system call. One instance serves a connection's successive responses on its event loop. It takes ownership of
 * body buffers, and needs {@link #release} when the connection closes.
 */
final class Http1ResponseWriter {
    private static final int MAX_JOINED_BYTES = 16 << 10;
    private static final int NO_CONTENT_STATUS = 204;
    private static final byte[] CONTINUE = Ascii.bytes("HTTP/1.1 100 Continue\r\n\r\n");

    private final RouterLoop loop;
    private final SweptHandler channel;
    private @Nullable ByteBuf out;
    private boolean http10;
    private boolean persistent;
    private boolean headRequest;
    private boolean started;
    private boolean dirty;
    /** Whether the router adds chunked framing, because the replica delimits the body by closing. */
    private boolean chunking;

    Http1ResponseWriter(RouterLoop loop, SweptHandler front) {
        this.loop = loop;
        this.channel = front;
    }

    void begin(RequestHead request) {
        http10 = request.isHttp10();
        persistent = request.isPersistent();
        headRequest = request.is("HEAD");
        started = false;
        chunking = false;
    }

    /** Begins the response to an unparsable request, after which the connection closes. */
    void beginUnread() {
        http10 = false;
        persistent = false;
        headRequest = false;
        started = false;
    }

    void closeAfterwards() {
        persistent = false;
    }

    boolean isStarted() {
        return started;
    }

    boolean takesChunks() {
        return !http10;
    }

    void sayContinue() {
        write(Unpooled.wrappedBuffer(CONTINUE));
        flush();
    }

    void informational(ResponseHead head) {
        if (!http10) {
            write(ForwardedHead.response(
                    head,
                    ForwardedHead.Chunks.NONE,
                    ForwardedHead.Connection.UNSAID,
                    0,
                    channel.context().alloc()));
        }
    }

    void switched(ResponseHead head) {
        started = true;
        write(ForwardedHead.response(
                head,
                ForwardedHead.Chunks.NONE,
                ForwardedHead.Connection.UPGRADE,
                0,
                channel.context().alloc()));
    }

    void head(ResponseHead head, boolean hasBody, int bytesAtHand) {
        started = true;
        boolean unframed = hasBody && head.contentLength() == MessageHead.NO_LENGTH;
        chunking = unframed && !head.isChunked() && takesChunks();
        persistent &= (takesChunks() || !unframed) && !loop.isStopping();
        ForwardedHead.Connection connection = ForwardedHead.Connection.UNSAID;
        if (!persistent) {
            connection = ForwardedHead.Connection.CLOSE;
        } else if (http10) {
            connection = ForwardedHead.Connection.KEEP_ALIVE;
        }
        int room = Math.min(bytesAtHand, MAX_JOINED_BYTES);
        flushBuffer();
        // A 204 must not declare chunked encoding (RFC 9112, 6.1), or some clients wait for chunks.
        boolean keeps = takesChunks() && head.status() != NO_CONTENT_STATUS;
        ForwardedHead.Chunks chunks =
                chunking ? ForwardedHead.Chunks.MADE : keeps ? ForwardedHead.Chunks.KEPT : ForwardedHead.Chunks.NONE;
        out = ForwardedHead.response(
                head, chunks, connection, room, channel.context().alloc());
    }

    void body(ByteBuf data) {
        if (chunking) {
            Chunk.write(data, channel.context().alloc(), this::append);
        } else {
            append(data);
        }
    }

    private void append(ByteBuf data) {
        ByteBuf joined = out;
        if (joined != null && data.readableBytes() <= joined.writableBytes()) {
            joined.writeBytes(data);
            data.release();
            return;
        }
        flushBuffer();
        write(data);
    }

    private void flushBuffer() {
        if (out != null) {
            ByteBuf bytes = out;
            out = null;
            write(bytes);
        }
    }

    private void write(ByteBuf data) {
        dirty = true;
        channel.writeLean(data);
    }

    void flush() {
        flushBuffer();
        if (dirty) {
            dirty = false;
            channel.flushChannel();
        }
    }

    /** Flushes the response, now or with {@link DeferredFlushes}, and returns whether the connection must close. */
    boolean end(boolean mayDefer) {
        if (chunking) {
            chunking = false;
            append(Chunk.last());
        }
        flushBuffer();
        if (dirty && mayDefer && persistent) {
            dirty = false;
            loop.flushes().add(channel);
        } else {
            flush();
        }
        started = false;
        return !persistent;
    }

    boolean isHeadRequest() {
        return headRequest;
    }

    /** Half-closes the connection after all pending writes. */
    @SuppressWarnings("FutureReturnValueIgnored") // channelInactive handles a failure
    void shutdownOutput() {
        flush();
        ChannelHandlerContext context = channel.context();
        SslHandler tls = context.pipeline().get(SslHandler.class);
        ChannelPromise sent = context.newPromise();
        if (tls != null) {
            tls.closeOutbound(sent);
        } else if (context.channel() instanceof DuplexChannel plain) {
            sent.addListener(done -> plain.shutdownOutput());
            context.writeAndFlush(Unpooled.EMPTY_BUFFER, sent);
        }
    }

    void release() {
        if (out != null) {
            out.release();
            out = null;
        }
    }
}
