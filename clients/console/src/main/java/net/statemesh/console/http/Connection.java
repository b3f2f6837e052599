// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the requests of one connection on the event loop, and serves them one at a time, each on a new thread. */
final class Connection extends SimpleChannelInboundHandler<HttpObject> {
    /** Small bodies do not count against the shared budget, so that large uploads cannot block signing in. */
    static final int FREE_BODY_BYTES = 16 << 10;

    static final int MAX_BODY_BYTES = 3 << 19;

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    private final HttpServer.Handler handler;
    private final Uploads uploads;
    private final Runnable closed;
    private @Nullable HttpRequest head;
    private ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int reservedBytes;
    private @Nullable StateMeshException refusal;
    private @Nullable Exchange current;
    private @Nullable Thread worker;

    Connection(HttpServer.Handler handler, Uploads uploads, Runnable closed) {
        this.handler = handler;
        this.uploads = uploads;
        this.closed = closed;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        // The router does not pipeline requests.
        if (isBusy() || message.decoderResult().isFailure()) {
            var _ = context.close();
            return;
        }
        if (message instanceof HttpRequest request) {
            head = request;
            uploads.begin(context.channel());
            if (HttpUtil.is100ContinueExpected(request)) {
                var _ = context.writeAndFlush(
                        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
        }
        if (message instanceof HttpContent content && refusal == null) {
            collect(content);
        }
        if (message instanceof LastHttpContent && head != null) {
            uploads.end(context.channel());
            dispatch(new Exchange(context.channel(), head, body.toByteArray()));
        }
    }

    /** The rest of a refused body is discarded, so that the client can read the response. */
    private void collect(HttpContent content) {
        int size = body.size() + content.content().readableBytes();
        int needed = Math.max(0, size - FREE_BODY_BYTES - reservedBytes);
        if (size > MAX_BODY_BYTES) {
            refusal = ConsoleErrors.tooLarge(MAX_BODY_BYTES);
        } else if (uploads.reserve(needed)) {
            reservedBytes += needed;
            body.writeBytes(ByteBufUtil.getBytes(content.content()));
        } else {
            refusal = ConsoleErrors.busy("The console is receiving too many large requests.");
        }
    }

    private void dispatch(Exchange exchange) {
        StateMeshException refused = refusal;
        int reserved = reservedBytes;
        head = null;
        refusal = null;
        body = new ByteArrayOutputStream();
        reservedBytes = 0;
        current = exchange;
        worker = Thread.ofVirtual().name("console-request").start(() -> {
            try {
                serve(refused == null ? handler : each -> each.refuse(refused), exchange);
            } finally {
                uploads.release(reserved);
                if (!exchange.isFinished()) {
                    exchange.abort();
                }
            }
        });
    }

    private static void serve(HttpServer.Handler handler, Exchange exchange) {
        try {
            handler.serve(exchange);
        } catch (StateMeshException e) {
            exchange.refuse(e);
        } catch (IOException | InterruptedException e) {
            exchange.refuse(ConsoleErrors.unavailable("console", e));
        } catch (RuntimeException e) {
            LOG.warn("event=console-request-failed", e);
            exchange.refuse(ConsoleErrors.unavailable("console", e));
        }
    }

    private boolean isBusy() {
        return current != null && !current.isFinished();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && !isBusy()) {
            var _ = context.close();
        }
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
        uploads.end(context.channel());
        uploads.release(reservedBytes);
        closed.run();
        if (worker != null && isBusy()) {
            worker.interrupt();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
