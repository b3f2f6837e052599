// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.route.RouteRules;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.route.Demand;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/**
 * Relays one gRPC call frame by frame between the client's stream and an HTTP/2 stream to a replica. Only the response
 * keeps its trailers. Frames are queued until that stream is open, and {@link SentFrames} keeps copies in case the
 * replica rejects the call unread. Confined to the client's event loop. Request rules apply, but response rules do not.
 */
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive handles a failed write
final class GrpcRelay {
    private static final String GRPC = "application/grpc";
    private static final String UNAVAILABLE = "14";
    /** The gRPC status for each HTTP status. The default is {@link #UNAVAILABLE}, which clients retry. */
    private static final Map<Integer, String> CODES = Map.of(401, "16", 403, "7", 404, "12", 413, "8", 429, "8");

    private static final int MAX_WAITING_FRAMES = 64;
    private static final int MAX_UNPROCESSED_RETRIES = 3;
    private static final int OK_STATUS = 200;
    private static final int BAD_GATEWAY_STATUS = 502;
    /** The nginx convention for a client that disconnected. */
    private static final int CANCELLED_STATUS = 499;

    private final RouterLoop loop;
    private final StreamFront front;
    private String requestId = "-";
    private final long startNanos = System.nanoTime();
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();
    private final SentFrames sent = new SentFrames();
    private final ReplicaAttempts tries;
    private @Nullable Channel back;
    private @Nullable BackPool pool;
    private @Nullable PathRoute route;
    private @Nullable Hold hold;
    private int beganTick;
    private String call = "-";
    private String host = "-";
    private byte[] clientAddress = new byte[0];
    private long sentBytes;
    private int quietSinceTick;
    private int unprocessedRetries;
    private boolean responseStarted;
    private boolean over;

    GrpcRelay(RouterLoop loop, StreamFront front) {
        this.loop = loop;
        this.front = front;
        this.tries = new ReplicaAttempts(loop);
        this.quietSinceTick = loop.tick();
        this.beganTick = quietSinceTick;
    }

    /** The caller may reuse {@code head} afterwards. */
    void begin(PathRoute path, RequestHead head, boolean endOfStream, ClientConnection peer) {
        ClientConnection client = peer.clientOf(head, loop.trustedProxies());
        route = path;
        call = head.text(head.pathStart(), head.pathEnd());
        host = head.text(head.hostStart(), head.authorityEnd());
        clientAddress = client.address();
        Rules rules = path.rules();
        RuledRequest ruled = rules == null ? null : new RuledRequest(loop, path, rules, head, client);
        Http2Headers forwarded = StreamHeads.call(
                ForwardedHead.request(head, client, loop.requestIds(), ruled),
                loop.limits().maxHeaders() + 2 * RouteRules.MAX_ITEMS);
        requestId = String.valueOf(forwarded.get("x-request-id"));
        waiting.add(new DefaultHttp2HeadersFrame(forwarded, endOfStream));
        loop.admit(peer, path, ruled, refusal -> {
            if (refusal != null) {
                refuse(Objects.requireNonNullElse(refusal.failure(), Failure.NO_SUCH_PATH));
            } else if (!over) {
                enter(path);
            }
        });
    }

    private void enter(PathRoute path) {
        Demand demand = path.demand();
        hold = demand == null ? null : Hold.begin(loop, demand, () -> resume(path));
        next(path);
    }

    private void resume(PathRoute before) {
        beganTick = loop.tick();
        retry(before);
    }

    private void next(PathRoute path) {
        BackPool chosen = tries.next(path);
        if (chosen != null) {
            connect(chosen, path);
            return;
        }
        Failure failure = hold == null ? tries.lastFailure(path) : hold.park(path, tries);
        if (failure != null) {
            refuse(failure);
        }
    }

    private void connect(BackPool chosen, PathRoute path) {
        Future<Http2StreamChannel> opening = chosen.h2c().open(new BackStream());
        if (opening == null) {
            refuse(Failure.TOO_BUSY);
            return;
        }
        pool = chosen;
        chosen.requestStarted();
        opening.addListener((Future<Http2StreamChannel> opened) -> {
            if (over || pool != chosen) {
                if (opened.isSuccess()) {
                    opened.getNow().close();
                }
            } else if (opened.isSuccess()) {
                start(opened.getNow());
            } else {
                failed(chosen, opened.cause());
                leavePool();
                retry(path);
            }
        });
    }

    private void failed(BackPool replica, Throwable cause) {
        if (cause instanceof ClosedChannelException) {
            // The replica listens, and may be healthy for other protocols.
            tries.failed(replica, Failure.NO_HTTP2);
        } else {
            tries.connectFailed(replica, cause);
            replica.markDown();
        }
    }

    /** Selects a replica again from the current routes. */
    private void retry(PathRoute before) {
        PathRoute current = loop.routes().table().current(before);
        if (current == null) {
            refuse(Failure.NO_READY_REPLICA);
        } else {
            route = current;
            next(current);
        }
    }

    private void start(Channel stream) {
        back = stream;
        if (hold != null) {
            hold.release();
        }
        while (!waiting.isEmpty()) {
            send(stream, waiting.remove());
        }
        stream.flush();
        readRequest(stream.isWritable());
    }

    private void send(Channel stream, Object frame) {
        sent.keep(frame);
        stream.write(frame);
    }

    /**
     * Retries a call that the replica rejected unread with GOAWAY or REFUSED_STREAM (RFC 9113, 6.8 and 8.7). Returns
     * false if it cannot be retried.
     */
    private boolean retryUnprocessed() {
        PathRoute before = route;
        if (over
                || responseStarted
                || before == null
                || !sent.isComplete()
                || unprocessedRetries == MAX_UNPROCESSED_RETRIES) {
            return false;
        }
        unprocessedRetries++;
        loop.metrics().retries++;
        back = null;
        sent.moveTo(waiting);
        leavePool();
        // Defer the retry: the connection sees GOAWAY after its streams do, and would be chosen again until then.
        loop.eventLoop().execute(() -> {
            if (!over) {
                retry(before);
            }
        });
        return true;
    }

    /** Takes ownership of a frame from the client. */
    void request(Object frame) {
        quietSinceTick = loop.tick();
        Channel stream = back;
        if (over) {
            ReferenceCountUtil.release(frame);
        } else if (stream != null) {
            send(stream, SentFrames.forOtherStream(frame));
            stream.flush();
            readRequest(stream.isWritable());
        } else if (waiting.size() < MAX_WAITING_FRAMES) {
            waiting.add(SentFrames.forOtherStream(frame));
            readRequest(false);
        } else {
            ReferenceCountUtil.release(frame);
            stop(Http2Error.ENHANCE_YOUR_CALM);
        }
    }

    private void readRequest(boolean wanted) {
        front.readRequest(wanted);
    }

    void frontWritable(boolean writable) {
        if (back != null) {
            back.config().setAutoRead(writable);
        }
    }

    void cancel() {
        if (!over) {
            end(CANCELLED_STATUS);
            resetReplica();
        }
    }

    /** Ends the call with an error status, so that the replica cannot take a partial request as complete. */
    void fail(Failure failure) {
        if (!over) {
            refuse(failure);
            front.responseFlush();
            resetReplica();
        }
    }

    private void resetReplica() {
        if (back != null) {
            back.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.CANCEL));
        }
    }

    private void stop(Http2Error error) {
        cancel();
        front.reset(error);
    }

    void sweep(int tick) {
        if (!over && pool != null && loop.isLost(pool.endpoint())) {
            replicaLost(pool);
            return;
        }
        boolean quiet = tick - quietSinceTick
                >= (route == null ? 0 : route.timeoutSeconds(loop.limits().tunnelIdleSeconds()));
        if (!over && back == null && tick - beganTick >= loop.limits().reachSeconds()) {
            refuse(tries.outOfTime());
        } else if (!over && (quiet || (pool != null && pool.isDrainOver(tick)))) {
            stop(Http2Error.CANCEL);
        }
    }

    /** Handles a dead node. If the replica may have seen the call, retrying is left to the client. */
    private void replicaLost(BackPool lost) {
        if (back != null) {
            back.close();
        } else if (route != null) {
            loop.metrics().retries++;
            tries.failed(lost, Failure.CLOSED_WITHOUT_ANSWER);
            leavePool();
            retry(route);
        }
    }

    private void end(int status) {
        over = true;
        if (hold != null) {
            hold.end();
        }
        sent.forget();
        while (!waiting.isEmpty()) {
            ReferenceCountUtil.release(waiting.poll());
        }
        String replica = pool == null ? "-" : pool.endpoint().replica();
        loop.count(route, status);
        leavePool();
        long micros = (System.nanoTime() - startNanos) / 1000;
        loop.metrics().response(status, micros, sentBytes);
        AccessLogBuffer log = loop.accessLog();
        if (log.isOn()) {
            log.begin();
            log.text("id=", requestId);
            log.bytes(" client=", clientAddress);
            log.text(" protocol=", "grpc");
            log.text(" host=", host);
            log.text(" path=", call);
            log.number(" status=", status);
            log.number(" sentBytes=", sentBytes);
            log.number(" durationMicros=", micros);
            log.text(" application=", route == null ? "-" : route.project() + "/" + route.application());
            log.text(" replica=", replica);
            log.end();
        }
    }

    private void leavePool() {
        if (pool != null) {
            pool.requestEnded();
            pool = null;
        }
    }

    /** Sends a gRPC error in the trailers, which are the whole response if that has not begun. */
    private void refuse(Failure failure) {
        if (!over) {
            end(failure.status());
            Http2Headers trailers = new DefaultHttp2Headers(false);
            if (!responseStarted) {
                trailers.status("200").add("content-type", GRPC);
            }
            trailers.add("grpc-status", CODES.getOrDefault(failure.status(), UNAVAILABLE))
                    .add("grpc-message", failure.code() + " " + failure.sentence());
            front.sendFields(trailers, true);
        }
    }

    private final class BackStream extends ChannelInboundHandlerAdapter {
        /** Whether the call is being retried on another stream. */
        private boolean left;

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object frame) {
            if (over || left || !(frame instanceof Http2HeadersFrame || frame instanceof Http2DataFrame)) {
                ReferenceCountUtil.release(frame);
                return;
            }
            responseStarted = true;
            sent.forget();
            quietSinceTick = loop.tick();
            if (frame instanceof Http2DataFrame data) {
                sentBytes += data.content().readableBytes();
                loop.delivered(
                        route,
                        pool == null ? null : pool.endpoint(),
                        data.content().readableBytes());
                front.sendData(data.content());
                if (data.isEndStream()) {
                    end(OK_STATUS);
                    front.sendEnd();
                }
            } else if (frame instanceof Http2HeadersFrame headers) {
                if (headers.isEndStream()) {
                    end(OK_STATUS);
                }
                front.sendFields(headers.headers(), headers.isEndStream());
            }
            if (!over && !front.isWritable()) {
                ctx.channel().config().setAutoRead(false);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            front.responseFlush();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            if (!over && !left) {
                readRequest(ctx.channel().isWritable());
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            boolean unseen = event instanceof Http2GoAwayFrame
                    || (event instanceof Http2ResetFrame refusal
                            && refusal.errorCode() == Http2Error.REFUSED_STREAM.code());
            left |= !left && unseen && retryUnprocessed();
            if (event instanceof Http2ResetFrame reset && !over && !left) {
                end(BAD_GATEWAY_STATUS);
                front.reset(
                        Objects.requireNonNullElse(Http2Error.valueOf(reset.errorCode()), Http2Error.INTERNAL_ERROR));
            }
            ctx.fireUserEventTriggered(event);
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (left) {
                return;
            }
            if (!over && responseStarted) {
                end(BAD_GATEWAY_STATUS);
                front.abort();
            } else {
                refuse(Failure.CLOSED_WITHOUT_ANSWER);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
