// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs one HTTP request on its own connection. Custom headers override the defaults, including Host and Connection.
 */
final class HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_LINE_BYTES = 64 << 10;
    private static final int MAX_HEAD_BYTES = 1 << 20;
    /** The body is read up to this size, so that the server does not see an aborted connection. */
    private static final int MAX_BODY_BYTES = 10 << 10;
    /** Many servers and proxies recognize probes by this prefix. */
    private static final String USER_AGENT = "kube-probe/1.33 statemesh";

    /** These headers are removed, because they would make the server wait for a body. */
    private static final List<CharSequence> BODY_HEADERS =
            List.of(HttpHeaderNames.CONTENT_LENGTH, HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderNames.TRAILER);

    private final EventLoopGroup loop;
    private final SslContext tls;

    HttpExchange(EventLoopGroup loop, SslContext tls) {
        this.loop = loop;
        this.tls = tls;
    }

    /** The status and the raw Location header. */
    record Response(int status, Optional<String> location) {}

    Response get(URI url, List<HTTPHeader> headers, Duration timeout) throws IOException, InterruptedException {
        boolean secure = "https".equals(url.getScheme());
        int port = url.getPort() >= 0 ? url.getPort() : secure ? HTTPS_PORT : HTTP_PORT;
        String host = url.getHost().replaceAll("[\\[\\]]", "");
        HttpRequest request = request(url, headers);
        CompletableFuture<Response> answer = new CompletableFuture<>();
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(EpollSocketChannel.class)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (secure) {
                            channel.pipeline().addLast(tls.newHandler(channel.alloc(), host, port));
                        }
                        HttpDecoderConfig limits = new HttpDecoderConfig()
                                .setMaxInitialLineLength(MAX_LINE_BYTES)
                                .setMaxHeaderSize(MAX_HEAD_BYTES);
                        channel.pipeline().addLast(new HttpClientCodec(limits, false, false), new Reader(answer));
                    }
                })
                .connect(host, port);
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                connecting.channel().writeAndFlush(request).addListener(sent -> {
                    if (!sent.isSuccess()) {
                        answer.completeExceptionally(sent.cause());
                    }
                });
            } else {
                answer.completeExceptionally(connected.cause());
            }
        });
        try {
            return answer.get(Math.max(0, timeout.toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException("timed out waiting for the response");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof ConnectException refused
                    ? refused
                    : new IOException(String.valueOf(cause.getMessage()), cause);
        } finally {
            connecting.cancel(true);
            connecting.channel().close().addListener(_ -> LOG.trace("{} closed", url));
        }
    }

    private static HttpRequest request(URI url, List<HTTPHeader> wanted) {
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        String target = url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
        HttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
        HttpHeaders headers = request.headers();
        wanted.forEach(header -> headers.add(header.getName(), String.valueOf(header.getValue())));
        BODY_HEADERS.forEach(headers::remove);
        unlessAsked(headers, HttpHeaderNames.HOST, url.getRawAuthority());
        unlessAsked(headers, HttpHeaderNames.USER_AGENT, USER_AGENT);
        unlessAsked(headers, HttpHeaderNames.ACCEPT, "*/*");
        unlessAsked(headers, HttpHeaderNames.CONNECTION, "close");
        return request;
    }

    private static void unlessAsked(HttpHeaders headers, CharSequence name, String value) {
        if (!headers.contains(name)) {
            headers.set(name, value);
        }
    }

    private static final class Reader extends SimpleChannelInboundHandler<HttpObject> {
        private final CompletableFuture<Response> answer;
        private @Nullable Response response;
        private int bodyBytes;

        Reader(CompletableFuture<Response> answer) {
            this.answer = answer;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part.decoderResult().isFailure()) {
                answer.completeExceptionally(part.decoderResult().cause());
            }
            if (part instanceof HttpResponse head && head.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
                response = new Response(
                        head.status().code(), Optional.ofNullable(head.headers().get(HttpHeaderNames.LOCATION)));
            }
            if (part instanceof HttpContent body && response != null) {
                bodyBytes += body.content().readableBytes();
                if (part instanceof LastHttpContent || bodyBytes > MAX_BODY_BYTES) {
                    answer.complete(response);
                }
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            answer.completeExceptionally(new EOFException("the connection closed before the response was complete"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            answer.completeExceptionally(cause);
        }
    }
}
