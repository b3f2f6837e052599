// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.daemon.DatagramLoop;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the usage of rate limits with the zone's other routers. No request waits for it, and a lost report is not
 * repeated.
 */
public final class LimitSharing implements AutoCloseable, MeterBinder {
    static final Duration PERIOD = Duration.ofMillis(100);
    private static final Duration PERIOD_WHEN_ALONE = Duration.ofSeconds(2);
    private static final int PERIODS_PER_HEARTBEAT = 10;
    private static final int SOCKET_BUFFER_BYTES = 1 << 20;
    private static final int DATAGRAMS_PER_BATCH = 256;

    private final Buckets buckets;
    private final InstantSource clock;
    private final UsageDatagrams datagrams;
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();
    private @Nullable DatagramLoop socket;
    private long periods;
    private boolean isClosed;

    /** The {@code id} must be random for each start. */
    public LimitSharing(Buckets buckets, byte[] secret, long id, InstantSource clock) {
        this.buckets = buckets;
        this.clock = clock;
        datagrams = new UsageDatagrams(secret, id);
    }

    /** Returns the seed that gives a bucket the same key on all routers with this secret. */
    public static long seed(byte[] secret) {
        return ByteBuffer.wrap(UsageDatagrams.derive(secret, "buckets".getBytes(StandardCharsets.US_ASCII)))
                .getLong();
    }

    /**
     * Sends the usage since the previous call, and returns the time until the next. A router without peers has no socket.
     *
     * @throws java.io.UncheckedIOException if the router's own address cannot be bound
     */
    public synchronized Duration report(PeerGroup group) {
        InetSocketAddress own = isClosed ? null : group.own();
        if (socket != null && !(socket.isRunning() && socket.address().equals(own))) {
            socket.close();
            socket = null;
            buckets.setPeers(0);
        }
        List<BucketUsage> usage = buckets.takeUsage();
        if (own == null) {
            return PERIOD_WHEN_ALONE;
        }
        DatagramLoop open = socket == null ? listen(own) : socket;
        socket = open;
        buckets.setPeers(group.others().size());
        boolean isHeartbeatDue = ++periods % PERIODS_PER_HEARTBEAT == 0;
        for (int from = 0; from < usage.size() || (from == 0 && isHeartbeatDue); from += UsageDatagrams.MAX_ENTRIES) {
            int to = Math.min(usage.size(), from + UsageDatagrams.MAX_ENTRIES);
            byte[] datagram = datagrams.seal(usage.subList(from, to), clock.millis());
            group.others().forEach(peer -> open.send(peer, datagram));
        }
        return PERIOD;
    }

    private DatagramLoop listen(InetSocketAddress address) {
        DatagramLoop loop = new DatagramLoop(
                new DatagramLoop.Settings(
                        "limit-reports", address, SOCKET_BUFFER_BYTES, DATAGRAMS_PER_BATCH, UsageDatagrams.MAX_BYTES),
                new Receiver());
        loop.start();
        return loop;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("statemesh.ingress.peers", datagrams, each -> each.recentSenders(clock.millis()))
                .description("Other routers whose usage reports arrive")
                .register(registry);
        FunctionCounter.builder("statemesh.ingress.peer.reports", accepted, AtomicLong::get)
                .description("Accepted usage reports")
                .register(registry);
        FunctionCounter.builder("statemesh.ingress.peer.reports.rejected", rejected, AtomicLong::get)
                .description("Usage reports that were forged, stale or repeated")
                .register(registry);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        var _ = report(PeerGroup.NONE);
    }

    private final class Receiver implements DatagramLoop.Protocol {
        @Override
        public void received(byte[] buffer, int lengthBytes) {
            datagrams
                    .open(Arrays.copyOf(buffer, lengthBytes), clock.millis())
                    .ifPresentOrElse(
                            usage -> {
                                usage.forEach(buckets::addUsage);
                                accepted.incrementAndGet();
                            },
                            rejected::incrementAndGet);
        }

        @Override
        public void tick() {}

        @Override
        public long waitMillis() {
            return 0;
        }
    }
}
