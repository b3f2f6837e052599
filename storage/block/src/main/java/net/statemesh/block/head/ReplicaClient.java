// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Answer.Plain;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Copy;
import net.statemesh.block.copy.Reply;
import net.statemesh.block.copy.Request;
import org.jspecify.annotations.Nullable;

/**
 * The primary's client for one replica. It resends requests over new connections until the replica responds or is
 * dropped. Requests in flight never conflict, so their order does not matter. It runs on the primary's thread, and only
 * its owner drops it.
 */
final class ReplicaClient {
    /** The response to all requests to a dropped replica. */
    static final Answer GIVEN_UP = new Answer.Failed("it was dropped");

    static final long SILENCE_MILLIS = 1_000;

    private static final long PING_MILLIS = 200;
    private static final long STUCK_MILLIS = 10_000;
    private static final long DEAD_CONNECTION_MILLIS = 5_000;
    private static final long RECONNECT_MILLIS = 200;
    private static final long AFTER_FAILURE_MILLIS = 2_000;

    /** Shorter than the replica's lease, to allow for clock drift. */
    private static final long LEASE_MILLIS = Copy.PROMISE_MILLIS * 9 / 10;

    private static final long PING_ID = -1;
    private static final long OPEN_ID = -2;

    enum Role {
        OUT,
        /** Receives new writes, but may lack earlier ones. */
        JOINING,
        /** In sync: no write is acknowledged without it. */
        IN_STEP
    }

    record Context(
            Surroundings world,
            long epoch,
            Request.Open open,
            LongSupplier sessions,
            Runnable changed,
            Runnable fenced) {}

    private record Pending(Request request, Consumer<Answer> answered) {}

    final String node;

    private final Context context;
    private final BooleanSupplier isVouched;
    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private Surroundings.@Nullable Connection connection;
    private Role role = Role.OUT;
    private long identity;
    private long session;
    private long lastId;
    private int timesGivenUp;
    private boolean isOpen;
    private boolean isOpenDue;
    private boolean isStranger;
    private String failure = "";
    private long connectAtMillis;
    private long lastReplyAtMillis;
    private long pingedAtMillis;
    private long progressAtMillis;
    private long leaseEndMillis;

    ReplicaClient(Context context, String node, BooleanSupplier isVouched) {
        this.isVouched = isVouched;
        this.context = context;
        this.node = node;
        connectAtMillis = now();
        lastReplyAtMillis = connectAtMillis;
        pingedAtMillis = connectAtMillis;
        progressAtMillis = connectAtMillis;
        leaseEndMillis = connectAtMillis;
    }

    /** Collects the responses in the order of {@code links}, which must not be empty. */
    static void askAll(List<ReplicaClient> links, Request request, Consumer<List<Answer>> answered) {
        Answer[] answers = new Answer[links.size()];
        for (int i = 0; i < answers.length; i++) {
            int index = i;
            links.get(i).ask(request, answer -> {
                answers[index] = answer;
                if (!Arrays.asList(answers).contains(null)) {
                    answered.accept(List.of(answers));
                }
            });
        }
    }

    /** Returns the replicas that gave a wanted response. */
    static <T> List<ReplicaClient> those(List<ReplicaClient> asked, List<T> answers, Predicate<T> wanted) {
        return IntStream.range(0, asked.size())
                .filter(i -> wanted.test(answers.get(i)))
                .mapToObj(asked::get)
                .toList();
    }

    void ask(Request request, Consumer<Answer> answered) {
        if (role == Role.OUT) {
            answered.accept(GIVEN_UP);
            return;
        }
        if (pending.isEmpty() && isOpen) {
            progressAtMillis = now();
        }
        pending.put(++lastId, new Pending(request, answered));
        if (isOpen) {
            send(lastId, request);
        }
    }

    boolean isVouched() {
        return isVouched.getAsBoolean();
    }

    Role role() {
        return role;
    }

    /** Sets the role and the identity that the replica must have. */
    void become(Role newRole, long expected) {
        role = newRole;
        identity = expected;
    }

    long identity() {
        return identity;
    }

    int timesGivenUp() {
        return timesGivenUp;
    }

    /** Returns whether the replica's identity changed because its disk was erased. */
    boolean isStranger() {
        return isStranger;
    }

    boolean isSound() {
        return isOpen && trouble().isEmpty();
    }

    boolean holdsLease() {
        return now() < leaseEndMillis;
    }

    /** Returns why the replica should be dropped, or an empty string. */
    String trouble() {
        if (!failure.isEmpty()) {
            return failure;
        }
        if (now() - lastReplyAtMillis >= SILENCE_MILLIS) {
            return "it does not respond";
        }
        if (now() - progressAtMillis < STUCK_MILLIS) {
            return "";
        }
        return !isOpen ? "it is not ready" : pending.isEmpty() ? "" : "its disk does not respond";
    }

    /** Postpones the timeouts, or advances them if {@code millis} is negative. */
    void excuse(long millis) {
        lastReplyAtMillis = Math.min(now(), lastReplyAtMillis + millis);
        progressAtMillis = Math.min(now(), progressAtMillis + millis);
    }

    void tick() {
        if (connection != null && now() - Math.max(lastReplyAtMillis, connectAtMillis) >= DEAD_CONNECTION_MILLIS) {
            disconnect(0);
        }
        if (connection == null && now() >= connectAtMillis) {
            session = context.sessions.getAsLong();
            connection = context.world.connect(node, this::onReply, () -> disconnect(RECONNECT_MILLIS));
            isOpenDue = true;
        }
        if (isOpenDue) {
            isOpenDue = false;
            send(OPEN_ID, context.open);
        }
        if (now() - pingedAtMillis >= PING_MILLIS) {
            ping();
        }
    }

    /** Drops the replica, which must then rejoin. The catalog must not list it as in sync. */
    void giveUp() {
        role = Role.OUT;
        timesGivenUp++;
        disconnect(failure.isEmpty() ? RECONNECT_MILLIS : AFTER_FAILURE_MILLIS);
        List<Pending> unanswered = List.copyOf(pending.values());
        pending.clear();
        unanswered.forEach(each -> each.answered.accept(GIVEN_UP));
    }

    /** Closes permanently. Pending requests never complete. */
    void close() {
        send(PING_ID, new Request.Release());
        disconnect(0);
        pending.clear();
    }

    private void onReply(Reply reply) {
        lastReplyAtMillis = now();
        switch (reply.answer()) {
            case Plain.FENCED -> context.fenced.run();
            case Plain.WAIT -> isOpenDue |= reply.id() == OPEN_ID;
            case Answer.Failed(String why) -> fail(why);
            case Answer.Opened(long found) -> opened(found);
            case Answer.Promised(long sentAt) -> {
                if (isOpen) {
                    leaseEndMillis = Math.min(sentAt, lastReplyAtMillis) + LEASE_MILLIS;
                    context.changed.run();
                }
            }
            default -> answered(reply);
        }
    }

    private void answered(Reply reply) {
        Pending asked = pending.remove(reply.id());
        if (asked != null) {
            progressAtMillis = lastReplyAtMillis;
            if (reply.answer() == Plain.DONE || pending.isEmpty()) {
                failure = "";
            }
            asked.answered.accept(reply.answer());
        }
    }

    private void opened(long found) {
        isStranger = role != Role.OUT && found != identity;
        if (isStranger) {
            fail("its disk was erased");
            return;
        }
        identity = found;
        isOpen = true;
        if (pending.isEmpty()) {
            failure = "";
        }
        ping();
        pending.forEach((id, asked) -> send(id, asked.request));
        context.changed.run();
    }

    private void fail(String why) {
        failure = why;
        disconnect(AFTER_FAILURE_MILLIS);
        context.changed.run();
    }

    private void ping() {
        pingedAtMillis = now();
        send(PING_ID, new Request.Ping(pingedAtMillis));
    }

    private void send(long id, Request request) {
        if (connection != null) {
            connection.send(new Call(id, context.epoch, session, request));
        }
    }

    private void disconnect(long pauseMillis) {
        if (connection != null) {
            connection.close();
        }
        if (isOpen && pending.isEmpty()) {
            progressAtMillis = now();
        }
        connection = null;
        isOpen = false;
        connectAtMillis = now() + pauseMillis;
    }

    private long now() {
        return context.world.nowMillis();
    }
}
