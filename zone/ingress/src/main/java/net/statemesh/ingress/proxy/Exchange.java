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
 * One request on its way to a replica and its answer: choice of the replica, connection, retries. A connection of HTTP/1 uses one
 * exchange for all its requests, one after another.
 *
 * <p>Retries: a replica that does not accept the connection has not seen the request, so the next one is tried ({@link Tries}). A connection
 * from the pool that breaks before the answer may have been closed by the replica just then: the request is sent once more over a
 * fresh one if sending it twice does no harm and none of its body is gone. Under the same conditions it goes to another replica when
 * the node of the one that it waits for is dead.
 */
final class Exchange {
    private static final int NOT_STUCK = -1;
    private static final int CONTINUE_STATUS = 100;
    /** Servers that know {@code Expect} answer it at once. */
    private static final int CONTINUE_SECONDS = 2;

    private final RouterLoop loop;
    private final Front ownFront;
    private final ClientConnection peer;
    private final Tries tries;
    private final ArrayDeque<ByteBuf> waitingBody = new ArrayDeque<>(0);
    private final RequestRecord record = new RequestRecord();

    /** The client's, or what stands before it for the rules of this request. */
    private Front front;

    private @Nullable PathRoute route;
    private @Nullable ByteBuf head;
    private @Nullable BackPool pool;
    private @Nullable Http1Back back;
    private @Nullable Hold hold;
    private @Nullable Future<?> deadline;
    private boolean active;
    private boolean admitted;
    private int number;
    private boolean idempotent;
    private boolean awaitsContinue;
    private boolean saidContinue;
    private boolean requestComplete;
    private boolean bodySent;
    private boolean answered;
    private boolean resent;
    private int unconnectedSinceTick;
    private int waitingSinceTick;
    private int stuckSinceTick = NOT_STUCK;

    /** @param protocol for the access log */
    Exchange(RouterLoop loop, Front front, ClientConnection client, String protocol) {
        this.loop = loop;
        this.ownFront = front;
        this.front = front;
        this.peer = client;
        this.tries = new Tries(loop);
        record.client(client.address(), protocol);
    }

    /** Starts with a request; its head is not needed afterwards. */
    void begin(PathRoute path, RequestHead request, boolean hasBody) {
        ClientConnection client = peer.clientOf(request, loop.trustedProxies());
        record.client(client.address());
        Rules rules = path.rules();
        RuledRequest ruled = rules == null ? null : new RuledRequest(loop, path, rules, request, client);
        front = rules == null ? ownFront : new RuledAnswer(loop, ownFront, this, path, rules, request, client.ip());
        record.request(ForwardedHead.requestIdLength(request), request.isUpgrade());
        record.begin(path);
        route = path;
        head = ForwardedHead.request(request, client, loop.requestIds(), ruled);
        idempotent = request.isIdempotent();
        awaitsContinue = request.expectsContinue();
        saidContinue = false;
        requestComplete = !hasBody;
        unconnectedSinceTick = loop.tick();
        active = true;
        bodySent = false;
        answered = false;
        resent = false;
        stuckSinceTick = NOT_STUCK;
        admitted = false;
        int own = ++number;
        if (ruled == null && loop.shares().mayBegin(path.owner(), loop.tick())) {
            enter(path);
        } else {
            RouteTable table = loop.routes().table();
            loop.admit(path, ruled, refusal -> decided(own, table, path, refusal));
        }
    }

    /** Perhaps later: the client may be gone, or at its next request. */
    private void decided(int request, RouteTable before, PathRoute path, @Nullable OwnAnswer refusal) {
        if (active && request == number && refusal != null) {
            answer(refusal);
        } else if (active && request == number) {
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

    /** Once more, by the routes of this moment: replicas may have come and gone since the request began. */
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
        BackPool chosen = tries.next(target, front instanceof RuledAnswer ruled ? ruled.accustomed(target) : null);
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

    /** A connection that was asked for is there; the exchange may be over or elsewhere by now. */
    void connected(Http1Back fresh) {
        if (waitsFor(fresh.pool())) {
            attach(fresh);
        } else {
            fresh.release();
        }
    }

    /** Whether this request still wants a connection of that pool. */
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
        connection.flush();
        if (!requestComplete) {
            front.readRequest(connection.isWritable());
        }
    }

    /** The route's own timeout, which may be shorter than the second between two sweeps. */
    private void expire(int millis) {
        if (!answered && back != null) {
            giveUp(Failure.ROUTE_TIMEOUT.with(millis));
        } else if (!answered) {
            fail(Failure.ROUTE_TIMEOUT.with(millis));
        }
    }

    /** Part of the request's body; takes over the buffer. */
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

    /** The client takes more of the answer again, or not for now. */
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
        // what the router has said for the replica need not be said again
        if (!isContinue || !saidContinue) {
            front.informational(response);
        }
    }

    void switched(ResponseHead response) {
        answered = true;
        record.status(response.status());
        front.switched(response);
    }

    void responseHead(ResponseHead response, boolean hasBody, int bytesAtHand) {
        answered = true;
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
        record.responseBytes(data.readableBytes());
        front.responseBody(data);
        if (!front.isWritable() && back != null) {
            back.readResponse(false);
        }
    }

    void responseFlush() {
        front.responseFlush();
    }

    /** The answer is complete and the connection has been taken back. */
    void responseEnd(@Nullable Fields trailers) {
        back = null;
        finish();
        front.responseEnd(trailers);
    }

    /** The connection to the replica broke, or what came over it is no HTTP. */
    void backFailed(Failure failure, boolean wasPooled, boolean sawBytes) {
        back = null;
        if (answered) {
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
        answer(OwnAnswer.of(failure));
    }

    private void answer(OwnAnswer own) {
        record.status(own.status());
        ByteBuf bytes = Objects.requireNonNull(head, "begin comes first");
        String requestId = record.requestId(bytes);
        boolean json = ErrorPage.wantsJson(bytes);
        finish();
        own.send(front, loop, requestId, json);
    }

    /** The client is gone, or will not be answered by the replica any more. */
    void cancel() {
        if (active) {
            Http1Back abandoned = back;
            back = null;
            if (abandoned != null) {
                abandoned.abandon();
            }
            finish();
            if (front instanceof RuledAnswer ruled) {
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

    /** Looks at the deadlines of a request that waits for its replica. */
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
        if (awaitsContinue && !answered && !bodySent && quietSeconds >= CONTINUE_SECONDS) {
            awaitsContinue = false;
            saidContinue = true;
            front.sayContinue();
        }
        if (back.pool().isDrainOver(tick)) {
            giveUp(Failure.CLOSED_WITHOUT_ANSWER);
        } else if (back.isTunnel()) {
            if (quietSeconds >= timeoutSeconds(loop.limits().tunnelIdleSeconds())) {
                giveUp(Failure.CLOSED_WITHOUT_ANSWER);
            }
        } else if (answered) {
            if (quietSeconds >= timeoutSeconds(loop.limits().responseIdleSeconds())) {
                giveUp(Failure.CLOSED_WITHOUT_ANSWER);
            }
        } else if (isUnanswered(tick, quietSeconds)) {
            // the next requests go elsewhere first
            back.pool().unresponsive();
            giveUp(Failure.NO_ANSWER_IN_TIME.with(timeoutSeconds(loop.limits().responseSeconds())));
        }
    }

    private int timeoutSeconds(int otherwise) {
        return route == null ? otherwise : route.timeoutSeconds(otherwise);
    }

    /** The replica has all of the request and says nothing, or takes no more of it. */
    private boolean isUnanswered(int tick, int quietSeconds) {
        int limitSeconds = timeoutSeconds(loop.limits().responseSeconds());
        boolean stuck = stuckSinceTick != NOT_STUCK && tick - stuckSinceTick >= limitSeconds;
        return stuck || (requestComplete && quietSeconds >= limitSeconds);
    }

    private void replicaLost(BackPool lost) {
        Http1Back abandoned = back;
        if (abandoned != null && (answered || !idempotent || bodySent)) {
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
        if (answered) {
            finish();
            front.abort();
        } else {
            fail(failure);
        }
    }

    boolean isActive() {
        return active;
    }

    boolean isRequestComplete() {
        return requestComplete;
    }

    /** Whether anything of the request's body went to the replica. */
    boolean isBodySent() {
        return bodySent;
    }

    RequestRecord record() {
        return record;
    }
}
