// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import net.statemesh.files.database.Engine;
import net.statemesh.files.maintenance.Maintenance;
import net.statemesh.files.metadata.Totals;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.Call;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Request;
import net.statemesh.files.model.Status;
import net.statemesh.files.wire.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one file system to its mounts and administrators. */
public final class MetadataService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataService.class);
    private static final int MAX_CONNECTIONS = 1024;
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration LEASE_CHECK = Duration.ofMillis(100);

    private final Engine engine;
    private final Maintenance maintenance;
    private final Sessions sessions;
    private final SSLContext tls;
    private final Terms terms;
    private final Thread acceptor;
    private final ServerSocket listener = new ServerSocket();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("files-timer").daemon().factory());
    private final AtomicBoolean isTicking = new AtomicBoolean();

    /** The leases follow {@code millis}, a monotonic clock. */
    public MetadataService(
            Engine engine,
            Maintenance maintenance,
            SSLContext tls,
            InetSocketAddress address,
            Terms terms,
            LongSupplier millis)
            throws IOException {
        this.engine = engine;
        this.maintenance = maintenance;
        this.tls = tls;
        this.terms = terms;
        sessions = engine.call(tx -> new Sessions(engine, tx.records(), terms, millis));
        listener.setReuseAddress(true);
        listener.bind(address);
        var _ = timer.scheduleWithFixedDelay(
                sessions::releaseResponses, 0, LEASE_CHECK.toMillis(), TimeUnit.MILLISECONDS);
        long tickMillis = Math.min(TICK.toMillis(), terms.cache().toMillis() / 3);
        var _ = timer.scheduleWithFixedDelay(this::tick, tickMillis, tickMillis, TimeUnit.MILLISECONDS);
        acceptor = Thread.ofPlatform().name("files-accept").daemon().start(this::acceptAll);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Queues a check for expired sessions and orphans, unless one is waiting. A timer calls this. */
    public void tick() {
        if (isTicking.compareAndSet(false, true)) {
            engine.submit(batch -> {
                isTicking.set(false);
                return sessions.tick(batch);
            });
        }
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                if (sockets.size() >= MAX_CONNECTIONS) {
                    socket.close();
                } else {
                    sockets.add(socket);
                    Thread.ofPlatform().name("files-receive").daemon().start(() -> serve(socket));
                }
            } catch (IOException e) {
                LOG.debug("A connection was not accepted.", e);
                LockSupport.parkNanos(LEASE_CHECK.toNanos());
            }
        }
    }

    private void serve(Socket socket) {
        try (Peer peer = new Peer(Channel.accept(socket, tls, terms.session().multipliedBy(2)))) {
            try {
                while (!listener.isClosed()) {
                    Call call = peer.receive();
                    if (call.request() instanceof Request.Administrative) {
                        peer.send(administer(call));
                    } else {
                        sessions.receive(peer, call);
                    }
                }
            } finally {
                sessions.disconnected(peer);
            }
        } catch (IOException e) {
            LOG.debug("The connection from {} has ended.", socket.getRemoteSocketAddress(), e);
        } finally {
            sockets.remove(socket);
        }
    }

    private Message administer(Call call) {
        try {
            List<Fact> facts = new ArrayList<>();
            switch (call.request()) {
                case Request.SetQuota set ->
                    engine.run(tx -> tx.setTotals(tx.totals().withQuota(set.quota())));
                case Request.BackUp _ -> maintenance.backUp();
                case Request.Check check -> facts.add(new Fact.Checked(maintenance.check(check)));
                case Request.CollectGarbage gc -> facts.add(new Fact.Collected(maintenance.collectGarbage(gc)));
                default -> facts.add(new Fact.Reported(engine.call(this::status)));
            }
            return Message.response(call.id(), facts, 0);
        } catch (ErrnoException e) {
            return Message.failure(call.id(), e);
        }
    }

    private Status status(Transaction tx) {
        Totals totals = tx.totals();
        return new Status(
                totals.usedBytes(),
                totals.inodes(),
                totals.quota(),
                totals.stagedBytes(),
                sessions.clientNames(),
                maintenance.lastBackupMillis(),
                maintenance.problem());
    }

    /** The sessions stay stored, and continue with the next process. */
    @Override
    public void close() throws IOException {
        timer.shutdownNow();
        listener.close();
        // The port stays bound until the blocked call of accept has returned.
        LockSupport.unpark(acceptor);
        try {
            acceptor.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
