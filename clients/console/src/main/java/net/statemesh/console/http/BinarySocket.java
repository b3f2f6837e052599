// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The server's end of a WebSocket with binary messages. It reads from the network only while nothing waits to be
 * received.
 */
public final class BinarySocket {
    private static final int MAX_MESSAGE_BYTES = 256 << 10;

    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private final Channel channel;
    private volatile boolean continues;

    private BinarySocket(Channel channel) {
        this.channel = channel;
    }

    static BinarySocket accept(Channel channel, HttpRequest head, String subprotocol)
            throws IOException, InterruptedException {
        BinarySocket socket = new BinarySocket(channel);
        channel.pipeline().addLast(new WebSocketFrameAggregator(MAX_MESSAGE_BYTES), socket.new Frames());
        var request = new DefaultFullHttpRequest(
                head.protocolVersion(),
                head.method(),
                head.uri(),
                Unpooled.EMPTY_BUFFER,
                head.headers(),
                EmptyHttpHeaders.INSTANCE);
        Exchange.awaitWritten(new WebSocketServerHandshaker13(head.uri(), subprotocol, false, MAX_MESSAGE_BYTES)
                .handshake(channel, request));
        return socket;
    }

    /** Waits for the next message. The end of the connection interrupts the request's thread. */
    public byte[] receive() throws InterruptedException {
        channel.eventLoop().execute(() -> channel.config().setAutoRead(received.isEmpty()));
        return received.take();
    }

    /** Sends a part of a message. Call it again only after the result has completed. */
    public CompletableFuture<Boolean> send(ByteBuffer part, boolean last) {
        WebSocketFrame frame = continues
                ? new ContinuationWebSocketFrame(last, 0, Unpooled.copiedBuffer(part))
                : new BinaryWebSocketFrame(last, 0, Unpooled.copiedBuffer(part));
        continues = !last;
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        var _ = channel.writeAndFlush(frame).addListener(result -> written.complete(result.isSuccess()));
        return written;
    }

    public void close() {
        var _ = channel.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE))
                .addListener(ChannelFutureListener.CLOSE);
    }

    private final class Frames extends SimpleChannelInboundHandler<WebSocketFrame> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
            if (frame instanceof BinaryWebSocketFrame) {
                channel.config().setAutoRead(false);
                received.add(ByteBufUtil.getBytes(frame.content()));
            } else if (frame instanceof PingWebSocketFrame) {
                if (channel.isWritable()) {
                    var _ = context.writeAndFlush(
                            new PongWebSocketFrame(frame.content().retain()));
                }
            } else if (!(frame instanceof PongWebSocketFrame)) {
                close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }
    }
}
