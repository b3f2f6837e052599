// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import net.statemesh.daemon.Backoff;
import net.statemesh.files.model.Call;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Request;
import net.statemesh.files.wire.Channel;
import net.statemesh.machine.AtomicFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mount's session with the metadata service. It reconnects by itself and then repeats the calls in progress, which the service executes at
 * most once. If the session has expired meanwhile, it starts a new <em>generation</em>, and no change of an earlier one is ever sent again.
 */
public final class ServiceLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceLink.class);
    private static final Backoff RECONNECT = new Backoff(Duration.ofMillis(50), Duration.ofMillis(500));
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final int MAX_PENDING = 900;

    /** The address and name of a mount, and the file that keeps its session number for the next daemon. */
    public record Settings(
            InetSocketAddress address, SSLContext tls, String clientName, Path sessionFile, Duration timeout) {}

    /** The methods are called on the receiving thread, in the order of the connection, and must not wait for the service. */
    interface Listener {
        /** Runs {@code acknowledge}, if there is one, when no cache contradicts the facts. */
        void onFacts(List<Fact> facts, @Nullable Runnable acknowledge);

        /** A new connection has started, and changes may have been missed. */
        void onAttached();

        void onSessionLost();

        List<Long> openInodes();
    }

    private record Pending(Call call, boolean needsSession, CompletableFuture<Message> response) {}

    final Leases leases = new Leases();

    private final Settings settings;
    private final Map<Long, Pending> pending = new LinkedHashMap<>();

    /** Negative, unlike the kernel's request numbers, and random, unlike those of the previous daemon. */
    private final AtomicLong ownCalls = new AtomicLong(new SecureRandom().nextLong(Long.MIN_VALUE, Long.MIN_VALUE / 2));

    private volatile @Nullable Channel channel;
    private volatile long generation;
    private volatile boolean isClosed;

    ServiceLink(Settings settings) {
        this.settings = settings;
    }

    /** Reports each failed connection attempt to {@code onFailure}. */
    void start(Listener listener, Consumer<IOException> onFailure) {
        Thread.ofPlatform().name("files-link").daemon().start(() -> connectForever(listener, onFailure));
        Thread.ofPlatform().name("files-renew").daemon().start(() -> renewForever(listener));
    }

    long generation() {
        return generation;
    }

    Message query(Request request) {
        return await(send(ownCalls.incrementAndGet(), request, false, 0), true);
    }

    /** Fails with EIO unless the session of that generation is still the current one. */
    Message change(Request request, long ofGeneration) {
        return change(ownCalls.incrementAndGet(), request, ofGeneration);
    }

    Message change(long call, Request request, long ofGeneration) {
        return await(send(call, request, true, ofGeneration), true);
    }

    /** Like {@link #change}, but the request is still delivered after its caller has timed out. */
    Message release(Request request) {
        return await(send(ownCalls.incrementAndGet(), request, true, generation), false);
    }

    private Pending send(long id, Request request, boolean needsSession, long ofGeneration) {
        Pending call = new Pending(new Call(id, request), needsSession, new CompletableFuture<>());
        Channel current;
        synchronized (this) {
            if (needsSession && ofGeneration != generation) {
                throw sessionLost();
            }
            if (pending.size() >= MAX_PENDING || isClosed) {
                throw Errno.EIO.because(
                        isClosed
                                ? "the file system is unmounted"
                                : MAX_PENDING + " calls are waiting for the metadata service");
            }
            pending.put(id, call);
            current = channel;
        }
        if (current != null) {
            transmit(current, List.of(call.call()));
        }
        return call;
    }

    private Message await(Pending call, boolean withdrawOnTimeout) {
        try {
            return call.response()
                    .get(settings.timeout().toNanos(), TimeUnit.NANOSECONDS)
                    .orThrow();
        } catch (InterruptedException | ExecutionException | TimeoutException _) {
            if (withdrawOnTimeout) {
                take(call.call().id());
            }
            throw Errno.EIO.because("the metadata service did not respond within "
                    + settings.timeout().toSeconds() + " s");
        }
    }

    private synchronized @Nullable Pending take(long id) {
        return pending.remove(id);
    }

    private static void transmit(Channel on, List<Call> calls) {
        try {
            on.send(calls);
        } catch (IOException _) {
            on.close(); // The receiving thread reconnects.
        }
    }

    static ErrnoException sessionLost() {
        return Errno.EIO.because("the session with the metadata service has expired");
    }

    private void connectForever(Listener listener, Consumer<IOException> onFailure) {
        int failures = 0;
        while (!isClosed) {
            boolean wasAttached = false;
            try (Channel current = Channel.connect(settings.address(), settings.tls(), CONNECT_TIMEOUT, SILENCE)) {
                attach(current, listener);
                wasAttached = true;
                failures = 0;
                while (!isClosed) {
                    receive(current, listener);
                }
            } catch (IOException | RuntimeException e) {
                channel = null;
                if (failures == 0 && !isClosed) {
                    LOG.warn("The metadata service is not connected: {}", e.toString());
                }
                if (!wasAttached) {
                    leases.markUnreachable();
                    onFailure.accept(e instanceof IOException known ? known : new IOException(e));
                    LockSupport.parkNanos(RECONNECT.after(++failures).toNanos());
                }
            }
        }
    }

    private void attach(Channel current, Listener listener) throws IOException {
        long session =
                Files.exists(settings.sessionFile()) ? Long.parseLong(Files.readString(settings.sessionFile())) : 0;
        long sent = System.nanoTime();
        current.send(List.of(new Call(0, new Request.Attach(session, settings.clientName()))));
        Message response = current.receive(Message.class);
        if (response.errno() == Errno.ESTALE) {
            LOG.warn(
                    "The session has expired. Its locks and buffered writes are lost, and the affected files now fail with EIO.");
            // The listener is called first, so that a thread that sees the new generation also sees the files that have
            // failed.
            listener.onSessionLost();
            endGeneration();
            Files.delete(settings.sessionFile());
            attach(current, listener);
            return;
        }
        Fact.Lease lease = response.orThrow().first(Fact.Lease.class);
        if (session == 0) {
            AtomicFile.write(
                    settings.sessionFile(), Long.toString(lease.session()).getBytes(UTF_8), AtomicFile.OWNER_ONLY);
        }
        listener.onAttached();
        synchronized (this) {
            current.send(pending.values().stream().map(Pending::call).toList());
            channel = current;
        }
        leases.granted(lease, sent);
    }

    private synchronized void endGeneration() {
        generation++;
        for (Pending call : List.copyOf(pending.values())) {
            if (call.needsSession()) {
                pending.remove(call.call().id());
                call.response().complete(Message.failure(call.call().id(), sessionLost()));
            }
        }
    }

    private void receive(Channel current, Listener listener) throws IOException {
        Message message = current.receive(Message.class);
        listener.onFacts(
                message.facts(),
                message.kind() == Message.Kind.FOREIGN
                        ? () -> transmit(current, List.of(new Call(0, new Request.Acknowledge(message.id()))))
                        : null);
        Pending call = message.kind() == Message.Kind.RESPONSE ? take(message.id()) : null;
        if (call != null) {
            call.response().complete(message);
        }
    }

    private void renewForever(Listener listener) {
        while (!isClosed) {
            LockSupport.parkNanos(leases.renewalNanos());
            if (channel != null) {
                try {
                    long sent = System.nanoTime();
                    leases.granted(
                            query(new Request.Renew(listener.openInodes())).first(Fact.Lease.class), sent);
                } catch (ErrnoException e) {
                    LOG.debug("The leases were not renewed.", e);
                }
            }
        }
    }

    /** Sends the last request of a daemon if the service is connected, and waits briefly. Otherwise the session expires. */
    void leave(Request request) {
        if (channel != null) {
            var _ = send(ownCalls.incrementAndGet(), request, false, 0)
                    .response()
                    .completeOnTimeout(
                            Message.response(0, List.of(), 0), CONNECT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(channel).ifPresent(Channel::close);
    }
}
