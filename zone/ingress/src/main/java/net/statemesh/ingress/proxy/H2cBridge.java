// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.util.ReferenceCountUtil;
import java.net.HttpURLConnection;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.ChunkedBody;
import net.statemesh.ingress.http1.RequestHead;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@link Http1Back} talk to a replica that speaks only HTTP/2. It sits on one stream, turns the request's bytes
 * into frames, and turns the response's frames into the bytes of an HTTP/1.1 response that closes its connection. It
 * serves one validated request, whose first write must be exactly its head. Confined to the stream's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the stream, which Http1Back handles
final class H2cBridge extends ChannelDuplexHandler {
    /** How long a replica has to end a stream whose response is complete, before the stream is reset. */
    private static final int END_SECONDS = 1;

    private static final int FIRST_FINAL_STATUS = 200;

    private final int maxFields;
    private @Nullable ChunkedBody chunks;
    private long unsentBytes;
    private long unreceivedBytes = Long.MAX_VALUE;
    private boolean hasSentHead;
    private boolean isHeadRequest;
    private boolean requestEnded;
    private boolean hasFinalHead;
    private boolean respondsInChunks;

    H2cBridge(int maxFields) {
        this.maxFields = maxFields;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf data = (ByteBuf) message;
        if (!hasSentHead) {
            writeHead(ctx, data);
        } else if (chunks == null) {
            unsentBytes -= data.readableBytes();
            requestEnded = unsentBytes == 0;
            ctx.write(new DefaultHttp2DataFrame(data, requestEnded));
        } else {
            chunks.advance(
                    data,
                    data.readerIndex(),
                    data.writerIndex(),
                    (source, at, length) -> ctx.write(new DefaultHttp2DataFrame(source.retainedSlice(at, length))));
            data.release();
            requestEnded = chunks.isFinished();
            if (requestEnded) {
                ctx.write(new DefaultHttp2DataFrame(true));
            }
        }
        promise.trySuccess();
    }

    private void writeHead(ChannelHandlerContext ctx, ByteBuf data) {
        hasSentHead = true;
        RequestHead head = StreamHeads.parsed(data, maxFields);
        isHeadRequest = head.is("HEAD");
        requestEnded = !head.hasBody();
        unsentBytes = head.contentLength();
        if (head.isChunked()) {
            chunks = new ChunkedBody();
            chunks.reset();
        }
        ctx.write(new DefaultHttp2HeadersFrame(StreamHeads.request(head), requestEnded));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object frame) {
        if (frame instanceof Http2HeadersFrame headers && !hasFinalHead) {
            readHead(ctx, headers);
        } else if (frame instanceof Http2HeadersFrame trailers) {
            end(ctx, lines(trailers.headers()));
        } else if (frame instanceof Http2DataFrame data) {
            unreceivedBytes -= data.content().readableBytes();
            if (respondsInChunks && data.content().isReadable()) {
                Chunk.write(data.content(), ctx.alloc(), ctx::fireChannelRead);
            } else {
                ctx.fireChannelRead(data.content());
            }
            if (data.isEndStream()) {
                end(ctx, "");
            }
        } else {
            ReferenceCountUtil.release(frame);
        }
    }

    private void readHead(ChannelHandlerContext ctx, Http2HeadersFrame frame) {
        Http2Headers headers = frame.headers();
        int status = headers.getInt(":status", 0);
        hasFinalHead = status >= FIRST_FINAL_STATUS;
        String framing = "";
        if (hasFinalHead) {
            boolean hasBody = !isHeadRequest
                    && status != HttpURLConnection.HTTP_NO_CONTENT
                    && status != HttpURLConnection.HTTP_NOT_MODIFIED;
            respondsInChunks = hasBody && !headers.contains("content-length");
            unreceivedBytes = hasBody ? headers.getLong("content-length", Long.MAX_VALUE) : 0;
            framing = "Connection: close\r\n" + (respondsInChunks ? "Transfer-Encoding: chunked\r\n" : "");
        }
        pass(ctx, "HTTP/1.1 " + status + " \r\n" + lines(headers) + framing + "\r\n");
        if (frame.isEndStream()) {
            end(ctx, "");
        }
    }

    private void end(ChannelHandlerContext ctx, String trailers) {
        unreceivedBytes = 0;
        if (respondsInChunks) {
            pass(ctx, "0\r\n" + trailers + "\r\n");
        }
    }

    private static String lines(Http2Headers headers) {
        StringBuilder lines = new StringBuilder();
        headers.forEach(header -> {
            if (header.getKey().charAt(0) != ':') {
                lines.append(header.getKey())
                        .append(": ")
                        .append(header.getValue())
                        .append("\r\n");
            }
        });
        return lines.toString();
    }

    private static void pass(ChannelHandlerContext ctx, String text) {
        ctx.fireChannelRead(Unpooled.wrappedBuffer(Ascii.bytes(text)));
    }

    /**
     * Closing an open stream resets it, and servers treat many resets as an attack. A complete stream is left to end by
     * itself.
     */
    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (requestEnded && unreceivedBytes == 0 && ctx.channel().isActive()) {
            ctx.channel().config().setAutoRead(true);
            Future<?> reset = ctx.executor().schedule(() -> ctx.close(), END_SECONDS, TimeUnit.SECONDS);
            ctx.channel().closeFuture().addListener(_ -> {
                reset.cancel(false);
                promise.trySuccess();
            });
        } else {
            ctx.close(promise);
        }
    }
}
