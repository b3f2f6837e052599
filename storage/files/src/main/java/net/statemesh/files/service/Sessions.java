// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import static java.util.Objects.requireNonNull;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import net.statemesh.files.database.Engine;
import net.statemesh.files.metadata.Overlay;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.metadata.Rules;
import net.statemesh.files.metadata.Totals;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.Call;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the calls of mounts, and ends the sessions that have fallen silent. Except where noted, it runs on the engine's thread. */
final class Sessions {
    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final int MAX_SESSIONS = 512;
    private static final int MAX_NAME_LENGTH = 253;

    private final Map<Long, Session> sessions = new HashMap<>();
    private final CacheLeases leases = new CacheLeases();
    private final SecureRandom random = new SecureRandom();
    private final Engine engine;
    private final Terms terms;
    private final LongSupplier millis;
    private final Orphans orphans;
    private long lastTick;

    /** The stored sessions get a new lease, because their clients could not renew while the service was down. */
    Sessions(Engine engine, Records records, Terms terms, LongSupplier millis) {
        this.engine = engine;
        this.terms = terms;
        this.millis = millis;
        orphans = new Orphans(terms);
        lastTick = millis.getAsLong();
        for (Row row : records.all(RecordKeys.SESSIONS)) {
            Session session = Session.load(records, row, lastTick);
            sessions.put(session.id, session);
            leases.inherit(session.id, lastTick + terms.cache().toMillis());
        }
    }

    List<String> clientNames() {
        return sessions.values().stream()
                .map(session -> session.clientName)
                .sorted()
                .toList();
    }

    /** May be called on any thread. Acknowledgements bypass the engine, so they do not wait for a commit. */
    void receive(Peer peer, Call call) {
        CacheLeases.Lease lease = peer.lease;
        if (!(call.request() instanceof Request.Acknowledge acknowledge)) {
            engine.submit(batch -> execute(peer, call, engine.begin(batch)));
        } else if (lease != null) {
            leases.acknowledge(lease, acknowledge.sequence(), millis.getAsLong());
        }
    }

    /** May be called on any thread. */
    void disconnected(Peer peer) {
        engine.submit(_ -> () -> {
            CacheLeases.Lease lease = peer.lease;
            if (lease != null) {
                leases.disconnect(lease);
            }
        });
    }

    /** May be called on any thread. */
    void releaseResponses() {
        leases.release(millis.getAsLong());
    }

    private Runnable execute(Peer peer, Call call, Transaction tx) {
        try {
            if (call.request() instanceof Request.Attach attach) {
                return attach(peer, call.id(), attach, tx);
            }
            Session session = peer.session;
            if (session == null || !peer.equals(session.peer)) {
                // The session has ended or moved to a newer connection. The client finds out when it attaches again.
                return peer::close;
            }
            session.heard = millis.getAsLong();
            if (call.request() instanceof Request.Renew renew) {
                session.open = Set.copyOf(renew.open());
                session.reported = session.nextReported;
                session.nextReported = session.heard;
                return grant(peer, session, call.id(), tx);
            }
            if (call.request() instanceof Request.HandOver) {
                session.isHandingOver = true;
                return () -> peer.send(Message.response(call.id(), List.of(), 0));
            }
            if (call.request() instanceof Request.Detach) {
                end(session, tx);
                return () -> {
                    leases.surrender(session.id, millis.getAsLong());
                    leases.announceUnlocks(tx.facts());
                    peer.send(Message.response(call.id(), List.of(), 0));
                };
            }
            return call.request() instanceof Request.Change
                    ? change(peer, session, call, tx)
                    : query(peer, session, call, tx);
        } catch (ErrnoException e) {
            return () -> peer.send(Message.failure(call.id(), e));
        }
    }

    private Runnable attach(Peer peer, long call, Request.Attach request, Transaction tx) {
        if (peer.session != null) {
            throw Errno.EINVAL.because("the connection already has a session");
        }
        Session session = request.session() == 0 ? create(request.clientName(), tx) : sessions.get(request.session());
        if (session == null) {
            throw Errno.ESTALE.because("the session has expired");
        }
        if (session.peer != null) {
            session.peer.close();
        }
        session.peer = peer;
        session.isHandingOver = false;
        session.nextReported = session.reported;
        session.heard = millis.getAsLong();
        peer.session = session;
        peer.lease = leases.open(session.id, peer::send);
        return grant(peer, session, call, tx);
    }

    private Session create(String clientName, Transaction tx) {
        if (sessions.size() >= MAX_SESSIONS) {
            throw Errno.ENFILE.because("the file system has " + MAX_SESSIONS + " mounts, which is the limit");
        }
        // Random, so that a session from before a rebuild never matches a new one.
        Session session = new Session(
                random.nextLong(1, Long.MAX_VALUE),
                clientName.substring(0, Math.min(clientName.length(), MAX_NAME_LENGTH)),
                millis.getAsLong());
        tx.records().put(RecordKeys.session(session.id), new Session.Stored(session.clientName));
        tx.commit();
        sessions.put(session.id, session);
        return session;
    }

    private Runnable grant(Peer peer, Session session, long call, Transaction tx) {
        Totals totals = tx.totals();
        Fact lease = new Fact.Lease(
                session.id,
                terms.cache().toMillis(),
                TimeUnit.NANOSECONDS.toMillis(tx.now()),
                totals.usedBytes(),
                totals.inodes(),
                totals.quota());
        return () -> {
            leases.extend(
                    requireNonNull(peer.lease),
                    millis.getAsLong() + terms.cache().toMillis());
            peer.send(Message.response(call, List.of(lease), 0));
        };
    }

    private Runnable query(Peer peer, Session session, Call call, Transaction tx) {
        Rules.execute(tx, session.id, call.request());
        tx.commit();
        return () -> {
            leases.note(requireNonNull(peer.lease), tx.facts());
            peer.send(Message.response(call.id(), tx.facts(), 0));
            leases.announceUnlocks(tx.facts());
        };
    }

    private Runnable change(Peer peer, Session session, Call call, Transaction tx) {
        Session.Response earlier = session.responseTo(call.id());
        if (earlier != null) {
            return () -> leases.awaitDisconnected(
                    session.id,
                    millis.getAsLong(),
                    () -> peer.send(Message.response(call.id(), List.of(), earlier.result())));
        }
        long result = Rules.execute(tx, session.id, call.request());
        session.remember(tx, call.id(), result);
        tx.commit();
        return () -> {
            leases.note(requireNonNull(peer.lease), tx.facts());
            // The facts keep their place in the connection's order, even if the response is held back.
            peer.send(Message.of(Message.Kind.OWN, call.id(), tx.facts()));
            leases.publish(
                    session.id,
                    tx.facts(),
                    millis.getAsLong(),
                    () -> peer.send(Message.response(call.id(), List.of(), result)));
        };
    }

    /** Ends expired sessions and removes orphans. It runs about once a second. */
    Runnable tick(Overlay batch) {
        long now = millis.getAsLong();
        // Renewals wait in the same queue, so a stall of the service or its volume is not the clients' silence.
        boolean hasStalled = now - lastTick > terms.session().toMillis() / 3;
        lastTick = now;
        Transaction tx = engine.begin(batch);
        for (Session session : List.copyOf(sessions.values())) {
            if (hasStalled) {
                session.heard = now;
            } else if (now - session.heard > (session.isHandingOver ? terms.handOver() : terms.session()).toMillis()) {
                LOG.warn(
                        "The session of {} has expired after {} ms of silence, and its locks are released.",
                        session.clientName,
                        now - session.heard);
                Optional.ofNullable(session.peer).ifPresent(Peer::close);
                end(session, tx);
            }
        }
        Transaction purging = engine.begin(batch);
        orphans.purge(purging, sessions.values(), now);
        purging.commit();
        return () -> leases.announceUnlocks(tx.facts());
    }

    private void end(Session session, Transaction tx) {
        sessions.remove(session.id);
        session.peer = null;
        session.delete(tx);
        tx.commit();
    }
}
