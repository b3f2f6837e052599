// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.MessageHead;
import net.statemesh.ingress.http1.Refusal;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * One request on an HTTP/2 or HTTP/3 stream. Subclasses implement the framing and flow control.
 *
 * <p>The headers are translated to HTTP/1 and parsed by {@link RequestHead}. A gRPC call then goes to a
 * {@link GrpcRelay}, and any other request to an {@link Exchange}, with chunked encoding if it declares no length. A
 * body that contradicts its declared length resets the stream, so it cannot desynchronize a pooled connection. All
 * methods run on the connection's event loop.
 */
abstract class StreamFront implements Front {
    final RouterLoop loop;

    private final ClientConnection client;
    private final Exchange exchange;
    private final RequestBodyPace pace = new RequestBodyPace();

    private @Nullable GrpcRelay relay;
    private long remainingBytes = MessageHead.NO_LENGTH;
    private long maxBodySize;
    private boolean headRequest;
    private boolean chunked;
    private boolean requestEnded;
    private boolean responseStarted;
    private boolean over;

    StreamFront(RouterLoop loop, ClientConnection client, String protocol) {
        this.loop = loop;
        this.client = client;
        exchange = new Exchange(loop, this, client, protocol);
        pace.begin(loop.tick());
    }

    /** Sends headers, or trailers after the queued data. If {@code last} is set, they close the stream. */
    abstract void sendFields(Http2Headers fields, boolean last);

    /** Takes ownership of the buffer. */
    abstract void sendData(ByteBuf data);

    /** Closes the stream after the queued data. A client that is still uploading is asked to stop (RFC 9113, 8.1). */
    abstract void sendEnd();

    /** Aborts the stream and calls {@link #closed}. */
    abstract void reset(Http2Error error);

    abstract boolean isReading();

    /** Whether the request is a gRPC call. */
    final boolean isCall() {
        return relay != null;
    }

    void sendHead(ResponseHead head, boolean last) {
        sendFields(StreamHeads.response(head), last);
    }

    final void begin(RequestFields fields, boolean last) {
        requestEnded = last;
        int length = fields.writeRequest(last, loop.scratch());
        if (length == RequestFields.MALFORMED) {
            loop.metrics().requestsRefused++;
            reset(Http2Error.PROTOCOL_ERROR);
            return;
        }
        RequestHead head = loop.requestHead();
        int end = length > 0 ? head.parse(loop.scratch(), 0, length) : Fields.REFUSED;
        if (end <= 0) {
            loop.metrics().requestsRefused++;
            refuse(Failure.of(length < 0 ? Refusal.HEAD_TOO_LARGE : end < 0 ? head.refusal() : Refusal.BAD_FIELD_NAME));
        } else if (last && head.contentLength() > 0) {
            // The declared body will never arrive, and the replica would read the next request in its place.
            reset(Http2Error.PROTOCOL_ERROR);
        } else {
            route(head, fields.isGrpc());
        }
    }

    private void route(RequestHead head, boolean isGrpc) {
        headRequest = head.is("HEAD");
        chunked = head.isChunked();
        remainingBytes = head.contentLength();
        maxBodySize = Long.MAX_VALUE;
        PathRoute path = Routing.routeOrRefuse(loop, this, head, client, exchange.record());
        if (path != null && isGrpc) {
            // A call can stream for days, so only a rule limits it, and the router's default does not.
            maxBodySize = path.maxBodyBytes(Long.MAX_VALUE);
            relay = new GrpcRelay(loop, this);
            relay.begin(path, head, requestEnded, client);
        } else if (path != null) {
            maxBodySize = path.maxBodyBytes(loop.limits().maxRequestBodyBytes());
            exchange.begin(path, head, !requestEnded);
        }
    }

    /** Receives request data and takes ownership of the buffer. */
    final void data(ByteBuf data, boolean last) {
        int count = data.readableBytes();
        requestEnded = last;
        pace.received(count, loop.tick());
        boolean lengthMismatch = remainingBytes != MessageHead.NO_LENGTH
                && (count > remainingBytes || (last && count != remainingBytes));
        if (lengthMismatch || (!over && pace.bytes() > maxBodySize)) {
            data.release();
            failRequest(lengthMismatch ? null : Failure.BODY_TOO_LARGE.with(maxBodySize));
            return;
        }
        remainingBytes -= remainingBytes == MessageHead.NO_LENGTH ? 0 : count;
        if (relay != null) {
            relay.request(new DefaultHttp2DataFrame(data, last));
            return;
        }
        if (over || count == 0) {
            data.release();
        } else if (chunked) {
            Chunk.write(data, PooledByteBufAllocator.DEFAULT, exchange::requestBody);
        } else {
            exchange.requestBody(data);
        }
        if (last) {
            endBody("");
        }
        exchange.requestFlush();
    }

    /** Completes the request with its trailer lines. */
    final void trailers(String lines) {
        if (relay != null || remainingBytes > 0) {
            data(Unpooled.EMPTY_BUFFER, true);
        } else {
            requestEnded = true;
            endBody(lines);
            exchange.requestFlush();
        }
    }

    private void endBody(String trailers) {
        if (chunked && !over) {
            exchange.requestBody(ByteBufUtil.writeAscii(PooledByteBufAllocator.DEFAULT, "0\r\n" + trailers + "\r\n"));
        }
        exchange.requestEnd();
    }

    /**
     * Fails a request in mid-body, so that the replica cannot take the partial body as complete. A null failure resets
     * the stream.
     */
    private void failRequest(@Nullable Failure failure) {
        exchange.cancel();
        if (relay != null && failure != null) {
            relay.fail(failure);
        } else if (failure == null || responseStarted) {
            reset(failure == null ? Http2Error.PROTOCOL_ERROR : Http2Error.CANCEL);
        } else {
            refuse(failure);
        }
    }

    private void refuse(Failure failure) {
        LocalResponse.of(failure).send(this, loop, loop.requestIds().next(), false);
    }

    /** Cancels any remaining work when the stream closes. */
    final void closed() {
        over = true;
        exchange.cancel();
        if (relay != null) {
            relay.cancel();
        }
    }

    final void writabilityChanged() {
        if (relay != null) {
            relay.frontWritable(isWritable());
        } else {
            exchange.frontWritable(isWritable());
        }
    }

    final void sweep(int tick) {
        if (relay != null) {
            relay.sweep(tick);
        } else if (!requestEnded && !over && pace.isTooSlow(tick, isReading(), loop.limits())) {
            failRequest(Failure.TOO_SLOW);
        } else {
            exchange.sweep(tick);
        }
    }

    @Override
    public final boolean takesChunks() {
        return false;
    }

    @Override
    public final boolean isHeadRequest() {
        return headRequest;
    }

    @Override
    public final void informational(ResponseHead head) {
        sendHead(head, false);
        responseFlush();
    }

    @Override
    public final void sayContinue() {
        sendFields(new DefaultHttp2Headers(false).status("100"), false);
        responseFlush();
    }

    @Override
    public final void switched(ResponseHead head) {
        throw new IllegalStateException("requests on streams are never upgraded");
    }

    @Override
    public final void responseHead(ResponseHead head, boolean hasBody, int bytesAtHand) {
        responseStarted = true;
        over |= !hasBody;
        sendHead(head, !hasBody);
    }

    @Override
    public final void responseBody(ByteBuf data) {
        sendData(data);
    }

    @Override
    public final void responseEnd(@Nullable Fields trailers) {
        boolean hasEnded = over;
        over = true;
        if (!hasEnded && trailers != null) {
            sendFields(StreamHeads.trailers(trailers), true);
        } else if (!hasEnded) {
            sendEnd();
        }
        responseFlush();
    }

    @Override
    public final void abort() {
        reset(Http2Error.INTERNAL_ERROR);
    }
}
