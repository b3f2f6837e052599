// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.Refusal;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * The server side of one HTTP/1 connection. It serves requests strictly one at a time, through one reused
 * {@link Exchange}.
 *
 * <p>Input accumulates in {@code pending}, and {@link #process} consumes it according to the state. A request moves
 * from HEAD through BODY to ANSWER, and the end of its response returns to HEAD. A pipelined request stays unparsed,
 * with reading paused, until then. A 101 response leads to TUNNEL. A response that starts before the request is
 * complete, or that rejects a malformed one, is the connection's last and leads to LINGER.
 *
 * <p>Everything runs on the channel's event loop. Heads are parsed in the loop's shared scratch buffer, so they are
 * valid only during {@link #begin}. A response can complete synchronously inside {@code process}, which therefore
 * ignores reentrant calls. {@link #sweep} enforces the timeout of each state.
 */
final class Http1Front extends SweptHandler implements Front {
    private enum State {
        /** Waiting for a request, or reading its headers. */
        HEAD,
        BODY,
        /** The request is complete, and the response is not. */
        ANSWER,
        TUNNEL,
        /** The output is shut down, and input is discarded until the client closes or times out. */
        LINGER
    }

    private static final int LINGER_SECONDS = 2;

    private final RouterLoop loop;
    private final ClientConnection client;
    private final Exchange exchange;
    private final Http1Body body;
    private final Http1ResponseWriter response;

    private @Nullable ByteBuf pending;
    private State state = State.HEAD;
    private boolean processing;
    private boolean headStarted;
    private boolean used;
    private int scannedBytes;
    private int sinceTick;
    private boolean reading = true;

    Http1Front(RouterLoop loop, ClientConnection client) {
        this.loop = loop;
        this.client = client;
        this.exchange = new Exchange(loop, this, client, "http/1");
        this.body = new Http1Body(loop.limits());
        this.response = new Http1ResponseWriter(loop, this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        super.handlerAdded(added);
        sinceTick = loop.tick();
        loop.roster().add(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        loop.roster().remove(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        if (state == State.TUNNEL) {
            exchange.requestBody(in);
        } else if (state == State.LINGER) {
            in.release();
        } else {
            pending = pending == null ? in : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), pending, in);
            process();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        exchange.requestFlush();
    }

    private void process() {
        if (processing) {
            return;
        }
        processing = true;
        try {
            boolean progress = true;
            while (progress && pending != null) {
                if (!pending.isReadable()) {
                    pending.release();
                    pending = null;
                    break;
                }
                progress = switch (state) {
                    case HEAD -> readHead(pending);
                    case BODY -> readBody(pending);
                    case ANSWER -> deferPipelined();
                    case TUNNEL -> forwardTunnelBytes();
                    case LINGER -> drop();
                };
            }
        } finally {
            processing = false;
        }
    }

    private boolean readHead(ByteBuf in) {
        if (!headStarted) {
            headStarted = true;
            scannedBytes = 0;
            sinceTick = loop.tick();
        }
        byte[] scratch = loop.scratch();
        int length = Math.min(in.readableBytes(), scratch.length);
        // Avoid a parse per byte for slow clients: first check whether the empty line has arrived.
        if (scannedBytes > 0 && length < scratch.length && !HeadEnd.isWithin(in, scannedBytes, length)) {
            scannedBytes = length;
            return false;
        }
        in.getBytes(in.readerIndex(), scratch, 0, length);
        RequestHead head = loop.requestHead();
        int end = head.parse(scratch, 0, length);
        if (end == Fields.INCOMPLETE) {
            scannedBytes = length;
            if (length == scratch.length) {
                refuse(HeadEnd.hasLine(scratch) ? Refusal.HEAD_TOO_LARGE : Refusal.TARGET_TOO_LONG);
            }
            return false;
        }
        headStarted = false;
        used = true;
        if (end < 0) {
            refuse(head.refusal());
            return false;
        }
        in.skipBytes(end);
        begin(head);
        return true;
    }

    private void begin(RequestHead head) {
        response.begin(head);
        body.begin(head, loop.tick());
        state = body.isComplete() ? State.ANSWER : State.BODY;
        sinceTick = loop.tick();
        PathRoute path = Routing.routeOrRefuse(loop, this, head, client, exchange.record());
        if (path != null) {
            body.limitTo(path.maxBodyBytes(loop.limits().maxRequestBodyBytes()));
            exchange.begin(path, head, head.hasBody());
        }
    }

    private boolean readBody(ByteBuf in) {
        int count = body.next(in);
        if (count == Http1Body.REFUSED) {
            failRequest(body.failure());
            return false;
        }
        body.received(count, loop.tick());
        ByteBuf data;
        if (count == in.readableBytes()) {
            data = in;
            pending = null;
        } else {
            data = in.readRetainedSlice(count);
        }
        if (body.isComplete()) {
            state = State.ANSWER;
            exchange.requestEnd();
        }
        exchange.requestBody(data);
        return true;
    }

    private boolean deferPipelined() {
        readRequest(false);
        return false;
    }

    private boolean forwardTunnelBytes() {
        ByteBuf early = pending;
        pending = null;
        if (early != null) {
            exchange.requestBody(early);
        }
        return false;
    }

    private boolean drop() {
        if (pending != null) {
            pending.release();
            pending = null;
        }
        return false;
    }

    /**
     * Fails a request in mid-body. The backend connection is closed, so that the replica cannot take the partial body
     * as complete.
     */
    private void failRequest(Failure failure) {
        boolean answered = response.isStarted();
        exchange.cancel();
        if (answered) {
            abort();
        } else {
            refuse(failure);
        }
    }

    private void refuse(Refusal why) {
        loop.metrics().requestsRefused++;
        response.beginUnread();
        state = State.ANSWER;
        refuse(Failure.of(why));
    }

    private void refuse(Failure failure) {
        LocalResponse.of(failure).send(this, loop, loop.requestIds().next(), false);
    }

    @Override
    public boolean isHeadRequest() {
        return response.isHeadRequest();
    }

    @Override
    public boolean takesChunks() {
        return response.takesChunks();
    }

    @Override
    public void informational(ResponseHead head) {
        response.informational(head);
    }

    @Override
    public void sayContinue() {
        response.sayContinue();
    }

    @Override
    public void switched(ResponseHead head) {
        response.switched(head);
        state = State.TUNNEL;
        resumeReading();
    }

    @Override
    public void responseHead(ResponseHead head, boolean hasBody, int bytesAtHand) {
        if (state != State.ANSWER) {
            response.closeAfterwards();
        }
        response.head(head, hasBody, bytesAtHand);
    }

    @Override
    public void responseBody(ByteBuf data) {
        response.body(data);
    }

    @Override
    public void responseFlush() {
        response.flush();
    }

    @Override
    public void responseEnd(@Nullable Fields trailers) {
        if (state == State.TUNNEL) {
            response.closeAfterwards();
        }
        next();
    }

    private void next() {
        // The input that is being processed may end with the client's close, which would discard a deferred response.
        if (response.end(!processing) || loop.isStopping()) {
            linger();
            return;
        }
        state = State.HEAD;
        sinceTick = loop.tick();
        resumeReading();
    }

    /**
     * Resumes reading and processes buffered input. It flushes explicitly, because no channelReadComplete will follow.
     */
    private void resumeReading() {
        readRequest(true);
        process();
        exchange.requestFlush();
    }

    /** Half-closes first, because a TCP reset could make the client lose a response that it has not read yet. */
    private void linger() {
        state = State.LINGER;
        sinceTick = loop.tick();
        readRequest(true);
        response.shutdownOutput();
        drop();
    }

    @Override
    public void abort() {
        closeChannel();
    }

    @Override
    public boolean isWritable() {
        return context().channel().isWritable();
    }

    @Override
    public void readRequest(boolean wanted) {
        if (reading != wanted) {
            reading = wanted;
            context().channel().config().setAutoRead(wanted);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        exchange.frontWritable(ctx.channel().isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        loop.roster().remove(this);
        exchange.cancel();
        response.release();
        state = State.LINGER;
        drop();
    }

    @Override
    void sweep(int tick) {
        int seconds = tick - sinceTick;
        switch (state) {
            case HEAD -> {
                if (!headStarted && seconds >= loop.idleTimeoutSeconds(used)) {
                    closeChannel();
                } else if (headStarted && seconds >= loop.limits().headSeconds()) {
                    headStarted = false;
                    response.beginUnread();
                    refuse(Failure.TOO_SLOW);
                }
            }
            case BODY -> {
                if (body.isTooSlow(tick, reading)) {
                    failRequest(Failure.TOO_SLOW);
                } else {
                    exchange.sweep(tick);
                }
            }
            case ANSWER, TUNNEL -> exchange.sweep(tick);
            case LINGER -> {
                if (seconds >= LINGER_SECONDS) {
                    closeChannel();
                }
            }
        }
    }
}
