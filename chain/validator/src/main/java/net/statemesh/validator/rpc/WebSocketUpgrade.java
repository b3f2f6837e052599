// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;

/** Upgrades a connection to WebSocket on request, at any path. Other messages pass through. */
final class WebSocketUpgrade extends ChannelInboundHandlerAdapter {
    private final Dispatcher dispatcher;
    private final Announcer announcer;
    private final PendingRequestBytes unanswered;
    private final RequestQueue requestQueue;
    private final Budget unread;
    private boolean isInRequest;

    WebSocketUpgrade(
            Dispatcher dispatcher,
            Announcer announcer,
            PendingRequestBytes unanswered,
            RequestQueue requestQueue,
            Budget unread) {
        this.dispatcher = dispatcher;
        this.announcer = announcer;
        this.unanswered = unanswered;
        this.requestQueue = requestQueue;
        this.unread = unread;
    }

    @Override
    public void channelRead(ChannelHandlerContext connection, Object message) throws Exception {
        boolean isUpgrade = message instanceof FullHttpRequest request
                && request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
        if (isUpgrade) {
            unanswered.answered();
            unanswered.upgraded();
            connection
                    .pipeline()
                    .addAfter(
                            connection.name(),
                            "frames",
                            new WebSocketFrames(dispatcher, announcer, requestQueue, unread))
                    .addAfter(connection.name(), "whole", new WebSocketFrameAggregator(RpcServer.MAX_REQUEST_BYTES))
                    .addAfter(
                            connection.name(),
                            "protocol",
                            new WebSocketServerProtocolHandler(WebSocketServerProtocolConfig.newBuilder()
                                    .websocketPath("/")
                                    .checkStartsWith(true)
                                    .maxFramePayloadLength(RpcServer.MAX_REQUEST_BYTES)
                                    .build()));
            connection.pipeline().remove(HttpRequests.class);
        }
        if (message instanceof WebSocketFrame frame) {
            count(frame);
        }
        super.channelRead(connection, message);
    }

    /** Keeps control frames from counting as partial requests. */
    private void count(WebSocketFrame frame) {
        boolean isPartOfRequest = frame instanceof TextWebSocketFrame
                || frame instanceof BinaryWebSocketFrame
                || frame instanceof ContinuationWebSocketFrame;
        if (isPartOfRequest) {
            isInRequest = !frame.isFinalFragment();
        } else if (!isInRequest && !requestQueue.isBusy()) {
            unanswered.answered();
        }
    }
}
