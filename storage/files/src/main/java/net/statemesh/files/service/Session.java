// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import java.util.Comparator;
import java.util.Set;
import net.statemesh.files.metadata.Locks;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.LruCache;
import org.jspecify.annotations.Nullable;

/** One mount, as the service knows it. Only the engine's thread uses it. */
final class Session {
    /** Many more than a client has in flight. */
    private static final int REMEMBERED_RESPONSES = 2048;

    record Stored(String clientName) {}

    /** The response to a change, stored in the same transaction, so that a repeated call is not executed again. */
    record Response(long count, long call, long result) {}

    final long id;
    final String clientName;

    /** When the service last heard from the client, in monotonic milliseconds. */
    long heard;

    /** Whether the daemon or the service is being replaced, and the client has not attached again. */
    boolean isHandingOver;

    /** A time before the client listed {@link #open}. */
    long reported = Long.MIN_VALUE;

    /**
     * The next value of {@link #reported}. A report can be delayed, or repeated on a new connection, so its arrival
     * says nothing about its age. The client lists its files only after the response to its previous report.
     */
    long nextReported = Long.MIN_VALUE;

    Set<Long> open = Set.of();

    @Nullable
    Peer peer;

    private final LruCache<Long, Response> responses = new LruCache<>(REMEMBERED_RESPONSES);
    private long count;

    Session(long id, String clientName, long now) {
        this.id = id;
        this.clientName = clientName;
        heard = now;
    }

    static Session load(Records records, Row row, long now) {
        Session session = new Session(
                RecordKeys.number(row.key(), 0), row.decode(Stored.class).clientName(), now);
        session.isHandingOver = true;
        records.scan(RecordKeys.responses(session.id), REMEMBERED_RESPONSES).stream()
                .map(response -> response.decode(Response.class))
                .sorted(Comparator.comparingLong(Response::count))
                .forEach(session::add);
        return session;
    }

    @Nullable
    Response responseTo(long call) {
        return responses.get(call);
    }

    void remember(Transaction tx, long call, long result) {
        Response response = new Response(count + 1, call, result);
        tx.records().put(RecordKeys.response(id, response.count() % REMEMBERED_RESPONSES), response);
        add(response);
    }

    /** Removes the session with its locks. Its number is never accepted again. */
    void delete(Transaction tx) {
        tx.records().delete(RecordKeys.session(id));
        tx.records()
                .scan(RecordKeys.responses(id), REMEMBERED_RESPONSES)
                .forEach(row -> tx.records().delete(row.key()));
        Locks.releaseSession(tx, id);
    }

    private void add(Response response) {
        responses.put(response.call(), response, 1);
        count = response.count();
    }
}
