// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a TLS connection. A frame has a length, an id that the response repeats, and a body. Any thread may send.
 * Bodies are encoded on the event loop, and dropped after close.
 */
public final class Line extends SimpleChannelInboundHandler<ByteBuf> {
    private static final Logger LOG = LoggerFactory.getLogger(Line.class);
    private static final byte[] NO_TAIL = new byte[0];

    /**
     * Receives frames on the connection's thread. An exception closes the connection. The body is valid only during the
     * call.
     */
    @FunctionalInterface
    public interface Receiver {
        void frame(long id, ByteBuf body);
    }

    private final EventLoop loop;
    private final BiFunction<Line, String, Receiver> greeted;
    private final Runnable broken;
    private final List<Runnable> early = new ArrayList<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable Receiver receiver;
    private volatile boolean isClosed;
    private boolean isFlushDue;

    /** Calls {@code greeted} with the peer's name after the handshake, before anything is sent. */
    Line(EventLoop loop, BiFunction<Line, String, Receiver> greeted, Runnable broken) {
        this.loop = loop;
        this.greeted = greeted;
        this.broken = broken;
    }

    /** Is known once the handshake has succeeded. */
    InetAddress peerAddress() {
        return ((InetSocketAddress) Objects.requireNonNull(context).channel().remoteAddress()).getAddress();
    }

    public void send(long id, Consumer<ByteBuf> body) {
        send(id, body, NO_TAIL);
    }

    /** Sends a frame whose body ends with {@code tail}. The array is not copied, so it must never change. */
    void send(long id, Consumer<ByteBuf> body, byte[] tail) {
        if (!loop.inEventLoop()) {
            handOver(() -> send(id, body, tail));
        } else if (context == null) {
            early.add(() -> send(id, body, tail));
        } else if (!isClosed) {
            write(context, id, body, tail);
        }
    }

    /**
     * The transport closes its connections before it stops their event loops, so a stopped loop has nothing left to do.
     */
    private void handOver(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.trace("event=line-closed", e);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // failures reach exceptionCaught
    private void write(ChannelHandlerContext to, long id, Consumer<ByteBuf> body, byte[] tail) {
        if (!to.channel().isWritable()) {
            loop.execute(() -> fail(new IOException("the peer does not read")));
            return;
        }
        ByteBuf frame = to.alloc().ioBuffer().writeInt(0).writeLong(id);
        body.accept(frame);
        to.write(frame.setInt(0, frame.readableBytes() - Integer.BYTES + tail.length), to.voidPromise());
        if (tail.length > 0) {
            to.write(Unpooled.wrappedBuffer(tail), to.voidPromise());
        }
        if (!isFlushDue) {
            isFlushDue = true;
            loop.execute(
                    () -> { // one flush per iteration of the event loop
                        isFlushDue = false;
                        to.flush();
                    });
        }
    }

    /** Must be called before other threads can see this connection. */
    void sendFirst(long id, Consumer<ByteBuf> body) {
        early.add(() -> send(id, body));
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Flushes and closes. No further frames are delivered. */
    @SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the close
    public void close() {
        isClosed = true;
        if (!loop.inEventLoop()) {
            handOver(this::close);
        } else if (context != null) {
            context.flush().close();
        }
    }

    void fail(Throwable cause) {
        boolean wasOpen = !isClosed;
        close();
        if (wasOpen) {
            if (cause instanceof IOException || cause.getCause() instanceof IOException) {
                LOG.debug("event=line-broken cause=\"{}\"", cause.toString());
            } else {
                LOG.warn("event=line-failed", cause);
            }
            broken.run();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext from, Object event) throws SSLPeerUnverifiedException {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            context = from;
            if (isClosed) {
                close();
                return;
            }
            SSLSession session = from.pipeline().get(SslHandler.class).engine().getSession();
            receiver = greeted.apply(this, Credentials.peer((X509Certificate) session.getPeerCertificates()[0]));
            early.forEach(Runnable::run);
            early.clear();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext from, ByteBuf frame) {
        if (receiver != null && !isClosed) {
            receiver.frame(frame.readLong(), frame);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext from) {
        fail(new EOFException());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
        context = from;
        fail(cause);
    }
}
