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

/** One request on a stream of HTTP/2 or HTTP/3, passed on as HTTP/1.1, or frame by frame when it is a gRPC call. Subclasses carry its frames. */
abstract class StreamFront implements Front {
    final RouterLoop loop;

    private final ClientConnection client;
    private final Exchange exchange;
    private final RequestBodyPace pace = new RequestBodyPace();

    private @Nullable GrpcRelay relay;
    private long remainingBytes = MessageHead.NO_LENGTH;
    private long mostBytes;
    private boolean headRequest;
    private boolean chunked;
    private boolean requestEnded;
    private boolean answered;
    private boolean over;

    /** @param protocol for the access log */
    StreamFront(RouterLoop loop, ClientConnection client, String protocol) {
        this.loop = loop;
        this.client = client;
        exchange = new Exchange(loop, this, client, protocol);
        pace.begin(loop.tick());
    }

    /** Behind the data that were sent so far; as the last thing, they end the stream. */
    abstract void sendFields(Http2Headers fields, boolean last);

    /** Takes over the buffer. */
    abstract void sendData(ByteBuf data);

    /** Ends the stream behind what was sent. A client that still sends its request is told that it may stop (RFC 9113, 8.1). */
    abstract void sendEnd();

    /** Ends the stream at once; {@link #closed} follows. */
    abstract void reset(Http2Error error);

    abstract boolean isReading();

    /** Whether the request is a gRPC call. */
    final boolean isCall() {
        return relay != null;
    }

    void sendHead(ResponseHead head, boolean last) {
        sendFields(StreamHeads.response(head), last);
    }

    /** The request's head has come. */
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
            // a body that is announced and never comes: the replica would take the next request for it
            reset(Http2Error.PROTOCOL_ERROR);
        } else {
            route(head, fields.isGrpc());
        }
    }

    private void route(RequestHead head, boolean isGrpc) {
        headRequest = head.is("HEAD");
        chunked = head.isChunked();
        remainingBytes = head.contentLength();
        mostBytes = Long.MAX_VALUE;
        PathRoute path = Routing.routeOrRefuse(loop, this, head, client, exchange.record());
        if (path != null && isGrpc) {
            relay = new GrpcRelay(loop, this);
            relay.begin(path, head, requestEnded, client);
        } else if (path != null) {
            mostBytes = path.maxBodyBytes(loop.limits().maxRequestBodyBytes());
            exchange.begin(path, head, !requestEnded);
        }
    }

    /** Part of the request's body; takes over the buffer. */
    final void data(ByteBuf data, boolean last) {
        int count = data.readableBytes();
        requestEnded = last;
        pace.received(count, loop.tick());
        boolean lengthLies = remainingBytes != MessageHead.NO_LENGTH
                && (count > remainingBytes || (last && count != remainingBytes));
        if (lengthLies || (!over && pace.bytes() > mostBytes)) {
            data.release();
            cut(lengthLies ? null : Failure.BODY_TOO_LARGE.with(mostBytes));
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

    /** The end of the request, with the lines of its trailers. */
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

    /** The replica must not take what it has for the whole request. */
    private void cut(@Nullable Failure failure) {
        exchange.cancel();
        if (failure == null || answered) {
            reset(failure == null ? Http2Error.PROTOCOL_ERROR : Http2Error.CANCEL);
        } else {
            refuse(failure);
        }
    }

    private void refuse(Failure failure) {
        OwnAnswer.of(failure).send(this, loop, loop.requestIds().next(), false);
    }

    /** The stream is no more, for whatever reason. */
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
            cut(Failure.TOO_SLOW);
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
        answered = true;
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
