// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

/**
 * Aggregates the parts of an HTTP request. An oversized one gets an error that states the limit, and its remainder is
 * discarded.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write means that the client is gone.
final class RequestAggregator extends HttpObjectAggregator {
    private final PendingRequestBytes unanswered;

    RequestAggregator(PendingRequestBytes unanswered) {
        super(RpcServer.MAX_REQUEST_BYTES);
        this.unanswered = unanswered;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext connection, HttpMessage oversized) {
        unanswered.dropped();
        byte[] body = Dispatcher.refusal(new RpcException(
                RpcException.INVALID_REQUEST,
                "request too large: at most " + RpcServer.MAX_REQUEST_BYTES + " bytes; send smaller batches"));
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, Unpooled.wrappedBuffer(body));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CONNECTION, "close");
        // The request deadline closes the connection. Closing it now could lose the response while the client is still
        // sending.
        connection.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }
}
