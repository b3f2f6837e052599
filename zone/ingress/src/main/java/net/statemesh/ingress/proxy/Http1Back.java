// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.http1.ChunkedBody;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.MessageHead;
import net.statemesh.ingress.http1.Refusal;
import net.statemesh.ingress.http1.ResponseHead;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 connection to a replica, which is either idle in its {@link BackPool} or serving one exchange. It parses
 * the response, and returns to the pool only if both messages were complete and no extra bytes followed. Confined to
 * the pool's event loop. It is swept only while idle, and the exchange enforces the other timeouts.
 */
final class Http1Back extends SweptHandler {
    /** A peer that acknowledges nothing for this long is considered dead (tcp(7), TCP_USER_TIMEOUT). */
    private static final int UNACKNOWLEDGED_MILLIS = 10_000;
    /** Smaller than any receive buffer, so a replica acknowledges this much without reading it. */
    private static final int ALWAYS_ACKNOWLEDGED_BYTES = 16 << 10;

    private enum State {
        /** In the pool, or not connected yet. */
        IDLE,
        HEAD,
        LENGTH,
        CHUNKS,
        UNTIL_CLOSE,
        TUNNEL,
        CLOSED
    }

    private final RouterLoop loop;
    private final BackPool pool;
    private final ChunkedBody chunks = new ChunkedBody();

    private @Nullable Exchange exchange;
    private @Nullable ByteBuf pending;
    private State state = State.IDLE;
    private long remainingBytes;
    private long sentBytes;
    private int idleSinceTick;
    private boolean pooled;
    private boolean sawBytes;
    private boolean isHeadRequest;
    private boolean persistent;
    private boolean dirty;
    private boolean reset;

    Http1Back(RouterLoop loop, BackPool pool) {
        this.loop = loop;
        this.pool = pool;
    }

    static Bootstrap bootstrap(EventLoop eventLoop, Class<? extends Channel> channelType, Limits limits) {
        Bootstrap bootstrap = new Bootstrap()
                .group(eventLoop)
                .channel(channelType)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, limits.connectMillis());
        if (EpollSocketChannel.class.isAssignableFrom(channelType)) {
            bootstrap.option(EpollChannelOption.TCP_USER_TIMEOUT, UNACKNOWLEDGED_MILLIS);
        }
        return bootstrap;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        super.handlerAdded(added);
        // A failed write must not discard the response of a replica that closed without reading the whole request.
        added.channel().config().setAutoClose(false);
    }

    /** Leaves closing after an I/O error to the read side, so that received bytes are still delivered. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            reset = true;
        } else {
            super.exceptionCaught(ctx, cause);
        }
    }

    /** Writes a request's head without flushing. */
    void start(Exchange owner, ByteBuf head, boolean isHead) {
        exchange = owner;
        state = State.HEAD;
        sawBytes = false;
        isHeadRequest = isHead;
        loop.roster().remove(this);
        if (sentBytes > ALWAYS_ACKNOWLEDGED_BYTES) {
            setUserTimeout(UNACKNOWLEDGED_MILLIS);
        }
        sentBytes = 0;
        send(head);
    }

    void send(ByteBuf data) {
        dirty = true;
        boolean wasSmall = sentBytes <= ALWAYS_ACKNOWLEDGED_BYTES;
        sentBytes += data.readableBytes();
        if (wasSmall && sentBytes > ALWAYS_ACKNOWLEDGED_BYTES) {
            // The kernel's timeout also runs while a busy replica's window is closed, so only the exchange's applies.
            setUserTimeout(0);
        }
        writeLean(data);
    }

    private void setUserTimeout(int millis) {
        if (context().channel() instanceof EpollSocketChannel socket && socket.isActive()) {
            socket.config().setTcpUserTimeout(millis);
        }
    }

    void flush() {
        if (dirty) {
            dirty = false;
            flushChannel();
        }
    }

    void flushSoon() {
        dirty = false;
        loop.flushes().add(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        sawBytes = true;
        if (pending != null) {
            in = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), pending, in);
            pending = null;
        }
        while (in.isReadable()) {
            ByteBuf rest = step(in);
            if (rest == null) {
                return;
            }
            in = rest;
        }
        in.release();
    }

    /** Consumes input for the current state. Returns null if it took ownership of the buffer. */
    private @Nullable ByteBuf step(ByteBuf in) {
        return switch (state) {
            case HEAD -> readHead(in);
            case LENGTH -> readLength(in);
            case CHUNKS -> readChunks(in);
            case UNTIL_CLOSE, TUNNEL -> {
                exchange().responseBody(in);
                yield null;
            }
            case IDLE -> {
                // The next request would mistake these unsolicited bytes for its response.
                in.release();
                close();
                yield null;
            }
            case CLOSED -> {
                in.release();
                yield null;
            }
        };
    }

    private @Nullable ByteBuf readHead(ByteBuf in) {
        int length = Math.min(in.readableBytes(), loop.scratch().length);
        in.getBytes(in.readerIndex(), loop.scratch(), 0, length);
        ResponseHead head = loop.responseHead();
        int end = head.parse(loop.scratch(), 0, length);
        if (end == Fields.INCOMPLETE && length < loop.scratch().length) {
            pending = in;
            return null;
        }
        if (end <= 0 || (head.status() == 101 && !exchange().record().isUpgrade())) {
            in.release();
            fail(Failure.malformedAnswer(
                    end > 0
                            ? Refusal.BAD_START_LINE
                            : end == Fields.INCOMPLETE ? Refusal.HEAD_TOO_LARGE : head.refusal()));
            return null;
        }
        in.skipBytes(end);
        if (head.status() == 101) {
            state = State.TUNNEL;
            exchange().switched(head);
        } else if (head.isInformational()) {
            exchange().informational(head);
        } else {
            beginBody(head, in.readableBytes());
        }
        return in;
    }

    private void beginBody(ResponseHead head, int bytesAtHand) {
        boolean hasBody = head.hasBody(isHeadRequest);
        persistent = head.isPersistent();
        if (!hasBody) {
            exchange().responseHead(head, false, 0);
            end(null, bytesAtHand > 0);
            return;
        }
        if (head.isChunked()) {
            chunks.reset();
            state = State.CHUNKS;
        } else if (head.contentLength() == MessageHead.NO_LENGTH) {
            persistent = false;
            state = State.UNTIL_CLOSE;
        } else {
            remainingBytes = head.contentLength();
            state = State.LENGTH;
        }
        exchange().responseHead(head, true, bytesAtHand);
    }

    private @Nullable ByteBuf readLength(ByteBuf in) {
        int readable = in.readableBytes();
        if (readable < remainingBytes) {
            remainingBytes -= readable;
            exchange().responseBody(in);
            return null;
        }
        if (readable == remainingBytes) {
            exchange().responseBody(in);
            end(null, false);
            return null;
        }
        exchange().responseBody(in.readRetainedSlice((int) remainingBytes));
        end(null, true);
        return in;
    }

    private @Nullable ByteBuf readChunks(ByteBuf in) {
        Exchange owner = exchange();
        boolean whole = owner.takesChunks();
        int from = in.readerIndex();
        int taken = chunks.advance(
                in,
                from,
                in.writerIndex(),
                whole ? null : (source, at, length) -> owner.responseBody(source.retainedSlice(at, length)));
        if (taken < 0) {
            in.release();
            fail(Failure.MALFORMED_ANSWER);
            return null;
        }
        boolean hasMore = taken < in.readableBytes();
        if (whole && !hasMore) {
            // The front now owns the buffer, so its indices must not be moved.
            owner.responseBody(in);
            endOfChunks(false);
            return null;
        }
        if (whole) {
            owner.responseBody(in.retainedSlice(from, taken));
        }
        in.readerIndex(from + taken);
        endOfChunks(hasMore);
        return in;
    }

    private void endOfChunks(boolean hasMore) {
        if (chunks.isFinished()) {
            end(chunks.trailers(), hasMore);
        }
    }

    private void end(@Nullable Fields trailers, boolean hasMore) {
        Exchange owner = exchange;
        if (owner == null) {
            // The client disconnected while the last bytes were forwarded.
            return;
        }
        exchange = null;
        state = State.IDLE;
        // After an early response, the replica would read the next request as the rest of this one.
        if (persistent && !hasMore && owner.isRequestComplete()) {
            release();
        } else {
            close();
        }
        owner.responseEnd(trailers);
    }

    /** Returns the connection to the pool, or closes it. */
    void release() {
        idleSinceTick = loop.tick();
        pooled = true;
        state = State.IDLE;
        readResponse(true);
        if (context().channel().isActive() && pool.keep(this)) {
            loop.roster().add(this);
            pool.serveWaiting();
        } else {
            close();
        }
    }

    void readResponse(boolean wanted) {
        context().channel().config().setAutoRead(wanted);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.responseFlush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.backWritable(ctx.channel().isWritable());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        pool.forget(this);
        loop.roster().remove(this);
        // A replica that leaves a request body unread resets the connection even after a complete response.
        boolean isEnd = state == State.UNTIL_CLOSE && (!reset || exchange().isBodySent());
        if (exchange != null && isEnd) {
            state = State.CLOSED;
            Exchange owner = exchange();
            exchange = null;
            owner.responseEnd(null);
        } else if (exchange != null) {
            fail(Failure.CLOSED_WITHOUT_ANSWER);
        }
        state = State.CLOSED;
        if (pending != null) {
            pending.release();
            pending = null;
        }
    }

    private void fail(Failure failure) {
        Exchange owner = exchange();
        exchange = null;
        close();
        owner.backFailed(failure, pooled, sawBytes);
    }

    /** Closes the connection without notifying the exchange. */
    void abandon() {
        exchange = null;
        close();
    }

    void close() {
        state = State.CLOSED;
        loop.roster().remove(this);
        closeChannel();
    }

    @Override
    void sweep(int tick) {
        if (loop.isStopping() || tick - idleSinceTick >= loop.limits().backIdleSeconds()) {
            pool.forget(this);
            close();
        }
    }

    private Exchange exchange() {
        return java.util.Objects.requireNonNull(exchange, "at work for an exchange");
    }

    boolean isWritable() {
        return context().channel().isWritable();
    }

    boolean isTunnel() {
        return state == State.TUNNEL;
    }

    int idleSinceTick() {
        return idleSinceTick;
    }

    BackPool pool() {
        return pool;
    }
}
