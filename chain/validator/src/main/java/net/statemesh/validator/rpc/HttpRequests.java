// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** POST with JSON. The next request is looked at when the answer has gone out, so that who does not read answers gets no more of them. */
@SuppressWarnings("FutureReturnValueIgnored") // what fails to be written has nobody to read it
final class HttpRequests extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRequests.class);
    private static final byte[] NOTHING = {};
    private static final byte[] GREETING =
            "This is the JSON-RPC of a StateMesh chain. Send requests with POST, or connect with WebSocket.\n"
                    .getBytes(StandardCharsets.UTF_8);

    private final Dispatcher dispatcher;
    private final Turns turns;
    private final Budget unread;
    private volatile boolean isWriting;

    /** @param unread bytes of answers that are on their way, of all connections */
    HttpRequests(Dispatcher dispatcher, Turns turns, Budget unread) {
        this.dispatcher = dispatcher;
        this.turns = turns;
        this.unread = unread;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext connection, FullHttpRequest request) {
        boolean isKept = HttpUtil.isKeepAlive(request);
        if (request.decoderResult().isFailure()) {
            String reason =
                    "invalid HTTP request: " + request.decoderResult().cause().getMessage() + "\n";
            byte[] words = reason.getBytes(StandardCharsets.UTF_8);
            turns.add(() ->
                    answer(connection, false, HttpResponseStatus.BAD_REQUEST, "text/plain; charset=utf-8", words));
        } else if (request.method().equals(HttpMethod.OPTIONS)) {
            turns.add(() -> answer(connection, isKept, HttpResponseStatus.NO_CONTENT, "text/plain", NOTHING));
        } else if (!request.method().equals(HttpMethod.POST)) {
            turns.add(() -> answer(connection, isKept, HttpResponseStatus.OK, "text/plain; charset=utf-8", GREETING));
        } else {
            byte[] body = ByteBufUtil.getBytes(request.content());
            turns.add(() -> {
                byte[] answer = dispatcher.answer(body);
                answer(
                        connection,
                        isKept,
                        HttpResponseStatus.OK,
                        "application/json",
                        answer == null ? NOTHING : answer);
            });
        }
    }

    private void answer(
            ChannelHandlerContext connection, boolean isKept, HttpResponseStatus status, String type, byte[] whole) {
        boolean isTaken = unread.take(whole.length);
        byte[] body = isTaken ? whole : Dispatcher.unread(unread);
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                // pages of whatever origin talk to wallets' networks; there is nothing here that a key would not guard
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, "*")
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, "content-type")
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "POST, GET, OPTIONS");
        HttpUtil.setKeepAlive(response, isKept);
        isWriting = true;
        connection.writeAndFlush(response).addListener(written -> {
            isWriting = false;
            if (isTaken) {
                unread.give(body.length);
            }
            if (isKept) {
                turns.next();
            } else {
                connection.close();
            }
        });
    }

    @Override
    public void channelInactive(ChannelHandlerContext connection) throws Exception {
        turns.close();
        super.channelInactive(connection);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext connection, Object event) throws Exception {
        if (event instanceof IdleStateEvent && (isWriting || !turns.isBusy())) {
            connection.close(); // it asks nothing, or does not read its answer
        } else {
            super.userEventTriggered(connection, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext connection, Throwable cause) {
        LOG.debug("event=rpc-connection-failed peer={}", connection.channel().remoteAddress(), cause);
        connection.close();
    }
}
