// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler.HandshakeComplete;
import io.netty.handler.timeout.IdleStateEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves requests and notifications over one WebSocket. The client is disconnected if it does not read them, or if the
 * shared budget is used up. Handlers run on the event loop, but request threads and the announcer also send.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write means that the client is gone.
final class WebSocketFrames extends SimpleChannelInboundHandler<WebSocketFrame> {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketFrames.class);
    private static final int MAX_UNSENT_BYTES = 32 << 20;

    private final Dispatcher dispatcher;
    private final Announcer announcer;
    private final RequestQueue requestQueue;
    private final Budget unread;
    private @Nullable Subscriptions subscriptions;

    /** {@code unread} is the shared budget for bytes that are not yet written. */
    WebSocketFrames(Dispatcher dispatcher, Announcer announcer, RequestQueue requestQueue, Budget unread) {
        this.dispatcher = dispatcher;
        this.announcer = announcer;
        this.requestQueue = requestQueue;
        this.unread = unread;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext connection, Object event) throws Exception {
        if (event instanceof HandshakeComplete) {
            connection
                    .channel()
                    .config()
                    .setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_UNSENT_BYTES / 2, MAX_UNSENT_BYTES));
            Subscriptions own = new Subscriptions(message -> send(connection, message), announcer.interests);
            subscriptions = own;
            announcer.add(own);
        } else if (event instanceof IdleStateEvent && subscriptions != null) {
            connection.writeAndFlush(new PingWebSocketFrame());
        } else {
            super.userEventTriggered(connection, event);
        }
    }

    private void send(ChannelHandlerContext connection, byte[] message) {
        if (connection.channel().isWritable() && unread.take(message.length)) {
            connection
                    .writeAndFlush(new TextWebSocketFrame(Unpooled.wrappedBuffer(message)))
                    .addListener(written -> unread.give(message.length));
        } else {
            LOG.info(
                    "event=subscriber-dropped peer={} most_unsent_bytes={} unsent_bytes_of_all={}",
                    connection.channel().remoteAddress(),
                    MAX_UNSENT_BYTES,
                    unread.taken());
            connection.close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext connection, WebSocketFrame frame) {
        Subscriptions own = subscriptions;
        if (own == null) {
            return;
        }
        byte[] request = ByteBufUtil.getBytes(frame.content());
        requestQueue.add(() -> {
            byte[] answer = dispatcher.answer(request, own);
            if (answer != null) {
                send(connection, answer);
            }
            own.answered();
            connection.executor().execute(requestQueue::next);
        });
    }

    @Override
    public void channelInactive(ChannelHandlerContext connection) throws Exception {
        requestQueue.close();
        Subscriptions own = subscriptions;
        if (own != null) {
            announcer.remove(own);
        }
        super.channelInactive(connection);
    }
}
