// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;
import net.statemesh.ingress.route.Demand;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.route.RouteTable;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/**
 * Proxies one request to a replica and streams the response back. An HTTP/1 connection reuses one exchange for its
 * successive requests, while each stream has its own.
 *
 * <p>A request is admitted by {@link FairShares} and the route's rules, gets a replica from {@link ReplicaAttempts},
 * and attaches to a pooled or new {@link Http1Back}. A {@link Hold} parks it while the application sleeps. Body data is
 * queued until a connection is attached. Backpressure works in both directions: when one side is not writable, reading
 * from the other pauses.
 *
 * <p>A failed connection attempt is retried for any method, because the replica has not seen the request. Once sent, a
 * request is retried only if it is idempotent and none of its body has been sent: once on a new connection if a pooled
 * one broke before any response byte, or on another replica if the node died. Retries use the current route table. A
 * failure before the response headers produces an error page, and a later one aborts the response.
 *
 * <p>All methods run on the client's event loop. Callbacks can arrive after the request has finished. Admission checks
 * the request's number, and a connection's result goes to whichever request then waits for that pool. Every outcome
 * passes through {@link #finish}, which logs the request and releases its resources.
 */
final class Exchange {
    private static final int NOT_STUCK = -1;
    private static final int CONTINUE_STATUS = 100;
    /** Servers that support {@code Expect} respond to it immediately. */
    private static final int CONTINUE_SECONDS = 2;

    private final RouterLoop loop;
    private final Front ownFront;
    private final ClientConnection peer;
    private final ReplicaAttempts tries;
    private final ArrayDeque<ByteBuf> waitingBody = new ArrayDeque<>(0);
    private final RequestRecord record = new RequestRecord();

    /** The client's front, wrapped in a {@link RuledResponse} if the route has rules. */
    private Front front;

    private @Nullable PathRoute route;
    private @Nullable ByteBuf head;
    private @Nullable BackPool pool;
    private @Nullable Http1Back back;
    private @Nullable Hold hold;
    private @Nullable Future<?> deadline;
    private boolean active;
    private boolean admitted;
    private int requestNumber;
    private boolean idempotent;
    private boolean awaitsContinue;
    private boolean sentContinue;
    private boolean requestComplete;
    private boolean bodySent;
    private boolean responseStarted;
    private boolean resent;
    private int unconnectedSinceTick;
    private int waitingSinceTick;
    private int stuckSinceTick = NOT_STUCK;

    Exchange(RouterLoop loop, Front front, ClientConnection client, String protocol) {
        this.loop = loop;
        this.ownFront = front;
        this.front = front;
        this.peer = client;
        this.tries = new ReplicaAttempts(loop);
        record.client(client.address(), protocol);
    }

    /**
     * Starts a routed request, after the previous one has finished. The response may complete during this call. The
     * caller may reuse {@code request} afterwards.
     */
    void begin(PathRoute path, RequestHead request, boolean hasBody) {
        ClientConnection client = peer.clientOf(request, loop.trustedProxies());
        record.client(client.address());
        Rules rules = path.rules();
        RuledRequest ruled = rules == null ? null : new RuledRequest(loop, path, rules, request, client);
        front = rules == null ? ownFront : new RuledResponse(loop, ownFront, this, path, rules, request, client.ip());
        record.request(ForwardedHead.requestIdLength(request), request.isUpgrade());
        record.begin(path);
        route = path;
        head = ForwardedHead.request(request, client, loop.requestIds(), ruled);
        idempotent = request.isIdempotent();
        awaitsContinue = request.expectsContinue();
        sentContinue = false;
        requestComplete = !hasBody;
        unconnectedSinceTick = loop.tick();
        active = true;
        bodySent = false;
        responseStarted = false;
        resent = false;
        stuckSinceTick = NOT_STUCK;
        admitted = false;
        int own = ++requestNumber;
        if (ruled == null && !peer.resetsStreams() && loop.shares().mayBegin(path.owner(), loop.tick())) {
            enter(path);
        } else {
            RouteTable table = loop.routes().table();
            loop.admit(peer, path, ruled, refusal -> decided(own, table, path, refusal));
        }
    }

    /** Continues after admission, by which time the client may have disconnected or sent its next request. */
    private void decided(int request, RouteTable before, PathRoute path, @Nullable LocalResponse refusal) {
        if (active && request == requestNumber && refusal != null) {
            answer(refusal);
        } else if (active && request == requestNumber) {
            unconnectedSinceTick = loop.tick();
            RouteTable now = loop.routes().table();
            enter(now.equals(before) ? path : Objects.requireNonNullElse(now.current(path), path));
        }
    }

    private void enter(PathRoute path) {
        admitted = true;
        Demand demand = path.demand();
        hold = demand == null ? null : Hold.begin(loop, demand, this::retry);
        next(path);
    }

    /** Selects a replica again from the current routes. */
    private void retry() {
        PathRoute before = Objects.requireNonNull(route, "begin comes first");
        PathRoute current = loop.routes().table().current(before);
        if (current == null) {
            fail(Failure.NO_READY_REPLICA);
        } else {
            route = current;
            next(current);
        }
    }

    private void next(PathRoute target) {
        BackPool chosen = tries.next(target, front instanceof RuledResponse ruled ? ruled.stickyReplica(target) : null);
        if (chosen == null) {
            Failure failure = hold == null ? tries.lastFailure(target) : hold.park(target, tries);
            unconnectedSinceTick = loop.tick();
            if (failure != null) {
                fail(failure);
            } else if (!requestComplete) {
                front.readRequest(false);
            }
            return;
        }
        record.attempted(chosen.endpoint());
        pool = chosen;
        chosen.requestStarted();
        waitingSinceTick = loop.tick();
        Http1Back pooled = resent ? null : idempotent ? chosen.takeIdle() : chosen.takeFresh(loop.tick());
        if (pooled != null) {
            attach(pooled);
        } else if (!chosen.connect(this)) {
            leavePool();
            fail(Failure.TOO_BUSY);
        }
    }

    /** Receives a new connection, and returns it to the pool if it is no longer needed. */
    void connected(Http1Back fresh) {
        if (waitsFor(fresh.pool())) {
            attach(fresh);
        } else {
            fresh.release();
        }
    }

    boolean waitsFor(BackPool wanted) {
        return active && back == null && pool == wanted;
    }

    void connectFailed(BackPool failed, Throwable cause) {
        if (!waitsFor(failed)) {
            return;
        }
        tries.connectFailed(failed, cause);
        leavePool();
        retry();
    }

    private void attach(Http1Back connection) {
        back = connection;
        if (hold != null) {
            hold.release();
        }
        Integer millis = route == null ? null : route.timeoutMillis();
        if (millis != null && deadline == null) {
            deadline = loop.eventLoop().schedule(() -> expire(millis), millis, TimeUnit.MILLISECONDS);
        }
        ByteBuf bytes = Objects.requireNonNull(head, "begin comes first");
        connection.start(this, bytes.retainedSlice(), record.isHead(bytes));
        while (!waitingBody.isEmpty()) {
            bodySent = true;
            connection.send(waitingBody.poll());
        }
        if (requestComplete) {
            connection.flushSoon();
        } else {
            connection.flush();
            front.readRequest(connection.isWritable());
        }
    }

    /** Handles the route's own timeout, which may be shorter than the sweep interval. */
    private void expire(int millis) {
        if (!responseStarted && back != null) {
            giveUp(Failure.ROUTE_TIMEOUT.with(millis));
        } else if (!responseStarted) {
            fail(Failure.ROUTE_TIMEOUT.with(millis));
        }
    }

    /** Takes ownership of the buffer. */
    void requestBody(ByteBuf data) {
        if (back == null) {
            if (active) {
                waitingBody.add(data);
                front.readRequest(false);
            } else {
                data.release();
            }
            return;
        }
        bodySent = true;
        waitingSinceTick = loop.tick();
        back.send(data);
        if (!back.isWritable()) {
            stuckSinceTick = stuckSinceTick == NOT_STUCK ? loop.tick() : stuckSinceTick;
            front.readRequest(false);
        }
    }

    void requestEnd() {
        requestComplete = true;
        waitingSinceTick = loop.tick();
    }

    void requestFlush() {
        if (back != null) {
            back.flush();
        }
    }

    void frontWritable(boolean writable) {
        if (back != null) {
            back.readResponse(writable && front.isWritable());
        }
    }

    void backWritable(boolean writable) {
        stuckSinceTick = writable ? NOT_STUCK : loop.tick();
        front.readRequest(writable);
    }

    void informational(ResponseHead response) {
        boolean isContinue = response.status() == CONTINUE_STATUS;
        awaitsContinue &= !isContinue;
        // Do not repeat a 100 Continue that the router already sent.
        if (!isContinue || !sentContinue) {
            front.informational(response);
        }
    }

    void switched(ResponseHead response) {
        responseStarted = true;
        record.status(response.status());
        front.switched(response);
    }

    void responseHead(ResponseHead response, boolean hasBody, int bytesAtHand) {
        responseStarted = true;
        record.status(response.status());
        String announcement = peer.takeAnnouncement();
        front.responseHead(
                announcement.isEmpty() ? response : loop.edits().edit(response, _ -> false, announcement),
                hasBody,
                bytesAtHand);
    }

    boolean takesChunks() {
        return front.takesChunks();
    }

    void responseBody(ByteBuf data) {
        waitingSinceTick = loop.tick();
        record.responseBytes(data.readableBytes(), loop);
        front.responseBody(data);
        if (!front.isWritable() && back != null) {
            back.readResponse(false);
        }
    }

    void responseFlush() {
        front.responseFlush();
    }

    /** Called after the backend connection has been pooled or closed. */
    void responseEnd(@Nullable Fields trailers) {
        back = null;
        finish();
        front.responseEnd(trailers);
    }

    /** Called when the backend connection breaks or the response is malformed. */
    void backFailed(Failure failure, boolean wasPooled, boolean sawBytes) {
        back = null;
        if (responseStarted) {
            finish();
            front.abort();
        } else if (wasPooled && !sawBytes && !resent && idempotent && !bodySent) {
            resent = true;
            unconnectedSinceTick = loop.tick();
            loop.metrics().retries++;
            leavePool();
            retry();
        } else {
            fail(failure);
        }
    }

    private void fail(Failure failure) {
        answer(LocalResponse.of(failure));
    }

    private void answer(LocalResponse own) {
        record.status(own.status());
        ByteBuf bytes = Objects.requireNonNull(head, "begin comes first");
        String requestId = record.requestId(bytes);
        boolean json = ErrorPage.wantsJson(bytes);
        finish();
        own.send(front, loop, requestId, json);
    }

    /** Abandons the request without responding. */
    void cancel() {
        if (active) {
            Http1Back abandoned = back;
            back = null;
            if (abandoned != null) {
                abandoned.abandon();
            }
            finish();
            if (front instanceof RuledResponse ruled) {
                ruled.release();
            }
        }
    }

    private void finish() {
        active = false;
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
        if (hold != null) {
            hold.end();
            hold = null;
        }
        leavePool();
        if (head != null) {
            record.end(head, loop);
            head.release();
            head = null;
        }
        while (!waitingBody.isEmpty()) {
            waitingBody.poll().release();
        }
        tries.clear();
        route = null;
    }

    private void leavePool() {
        if (pool != null) {
            pool.requestEnded();
            pool = null;
        }
    }

    void sweep(int tick) {
        if (active && pool != null && loop.isLost(pool.endpoint())) {
            replicaLost(pool);
            return;
        }
        int quietSeconds = tick - waitingSinceTick;
        if (active
                && admitted
                && back == null
                && tick - unconnectedSinceTick >= loop.limits().reachSeconds()) {
            fail(tries.outOfTime());
        }
        if (!active || back == null) {
            return;
        }
        if (awaitsContinue && !responseStarted && !bodySent && quietSeconds >= CONTINUE_SECONDS) {
            awaitsContinue = false;
            sentContinue = true;
            front.sayContinue();
        }
        if (back.pool().isDrainOver(tick)) {
            giveUp(Failure.CLOSED_WITHOUT_ANSWER);
        } else if (back.isTunnel()) {
            if (quietSeconds >= timeoutSeconds(loop.limits().tunnelIdleSeconds())) {
                giveUp(Failure.CLOSED_WITHOUT_ANSWER);
            }
        } else if (responseStarted) {
            if (quietSeconds >= timeoutSeconds(loop.limits().responseIdleSeconds())) {
                giveUp(Failure.CLOSED_WITHOUT_ANSWER);
            }
        } else if (isUnanswered(tick, quietSeconds)) {
            // Make later requests prefer other replicas.
            back.pool().unresponsive();
            giveUp(Failure.NO_ANSWER_IN_TIME.with(timeoutSeconds(loop.limits().responseSeconds())));
        }
    }

    private int timeoutSeconds(int otherwise) {
        return route == null ? otherwise : route.timeoutSeconds(otherwise);
    }

    /** Whether the replica has timed out, either in reading the request or in responding. */
    private boolean isUnanswered(int tick, int quietSeconds) {
        int limitSeconds = timeoutSeconds(loop.limits().responseSeconds());
        boolean stuck = stuckSinceTick != NOT_STUCK && tick - stuckSinceTick >= limitSeconds;
        return stuck || (requestComplete && quietSeconds >= limitSeconds);
    }

    private void replicaLost(BackPool lost) {
        Http1Back abandoned = back;
        if (abandoned != null && (responseStarted || !idempotent || bodySent)) {
            giveUp(Failure.CLOSED_WITHOUT_ANSWER);
            return;
        }
        back = null;
        if (abandoned != null) {
            abandoned.abandon();
            unconnectedSinceTick = loop.tick();
        }
        loop.metrics().retries++;
        tries.failed(lost, Failure.CLOSED_WITHOUT_ANSWER);
        leavePool();
        retry();
    }

    private void giveUp(Failure failure) {
        Http1Back abandoned = Objects.requireNonNull(back, "waits for a replica");
        back = null;
        abandoned.abandon();
        if (responseStarted) {
            finish();
            front.abort();
        } else {
            fail(failure);
        }
    }

    boolean isRequestComplete() {
        return requestComplete;
    }

    /** Whether any part of the request body was sent. */
    boolean isBodySent() {
        return bodySent;
    }

    RequestRecord record() {
        return record;
    }
}
