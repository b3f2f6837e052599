// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpContentException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.ApiException;

/** Fetches one document from a kubelet. */
final class KubeletDocument extends SimpleChannelInboundHandler<FullHttpResponse> {
    /** A node reports about 1 KB per container. */
    static final int MAX_BYTES = 8 << 20;

    static final int TIMEOUT_SECONDS = 5;

    private final CompletableFuture<Page> result;

    /** A kubelet's HTTP status, content type and body. */
    @SuppressWarnings("ArrayRecordComponent") // The body is never compared.
    record Page(int status, String type, byte[] body) {
        JsonNode json() {
            if (status != 200) {
                throw ApiException.of(502, "BadGateway", "the node returned " + HttpResponseStatus.valueOf(status));
            }
            try {
                return Json.parse(body);
            } catch (IOException e) {
                throw ApiException.of(502, "BadGateway", "the node's response is not JSON: " + e.getMessage());
            }
        }
    }

    private KubeletDocument(CompletableFuture<Page> result) {
        this.result = result;
    }

    /** The future completes with the document or fails with an {@link IOException}. */
    static CompletableFuture<Page> get(
            KubeletConnector connector, KubeletAddress kubelet, String target, EventLoop loop) {
        CompletableFuture<Page> result = new CompletableFuture<>();
        connector.connect(
                kubelet,
                loop,
                KubeletConnector.outcome(
                        connected -> sendRequest(connected, kubelet, target, result),
                        why -> result.completeExceptionally(new IOException(why))));
        var deadline = loop.schedule(
                () -> result.completeExceptionally(
                        new IOException("the node did not respond within " + TIMEOUT_SECONDS + " s")),
                TIMEOUT_SECONDS,
                TimeUnit.SECONDS);
        var _ = result.whenComplete((document, failure) -> deadline.cancel(false));
        return result;
    }

    private static void sendRequest(
            Channel connected, KubeletAddress kubelet, String target, CompletableFuture<Page> result) {
        connected
                .pipeline()
                .addLast(new HttpClientCodec())
                .addLast(new HttpObjectAggregator(MAX_BYTES))
                .addLast(new KubeletDocument(result));
        DefaultFullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
        request.headers().set(HttpHeaderNames.HOST, kubelet.address().getHostString());
        request.headers().set(HttpHeaderNames.CONNECTION, "close");
        var _ = connected.writeAndFlush(request);
        // This also closes the connection after a timeout.
        var _ = result.whenComplete((document, failure) -> disconnect(connected));
    }

    private static void disconnect(Channel kubelet) {
        var _ = kubelet.close();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
        byte[] body = new byte[response.content().readableBytes()];
        response.content().readBytes(body);
        result.complete(new Page(
                response.status().code(),
                response.headers().get(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream"),
                body));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        result.completeExceptionally(new IOException("the node closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        result.completeExceptionally(
                cause instanceof TooLongHttpContentException
                        ? new IOException("the node's response is longer than " + MAX_BYTES + " bytes", cause)
                        : new IOException(String.valueOf(cause.getMessage()), cause));
    }
}
