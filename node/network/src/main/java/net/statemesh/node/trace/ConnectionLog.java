// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the project of each connection that this machine translates. A failure leaves a gap, and stops no traffic. */
public final class ConnectionLog implements AutoCloseable {
    public static final int PORT = 10_286;

    /** The log's folder within the state of the network service. */
    public static final String FOLDER = "connections";

    private static final long MAX_BYTES = 512L << 20;
    private static final int EVENT_QUEUE_BYTES = 32 << 20;
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);
    private static final long COMMIT_MILLIS = 30_000;
    private static final long SEGMENT_MILLIS = 3_600_000;

    /** Events carry no time, so those that have waited longer are discarded. */
    static final long MAX_DELAY_MILLIS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);

    private final Parts parts = new Parts();
    private final Path folder;
    private final Conntrack conntrack;
    private final InstantSource clock;
    private final long maxBytes;
    private final Map<Translation, String> open = new HashMap<>();
    private @Nullable Map<String, String> projects;
    private @Nullable Segment segment;
    private long readMillis;
    private long committedMillis;
    private long failedMillis;
    private long freeBytes;
    private boolean isClosed;

    ConnectionLog(Path folder, Conntrack conntrack, InstantSource clock, long maxBytes) {
        this.folder = folder;
        this.conntrack = conntrack;
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    /**
     * Serves the administrator's queries from {@code control} at the mesh address. Recording begins with the first
     * {@link #assign}.
     *
     * @param access reads the machine's current credentials; it may throw while there are none
     */
    public static ConnectionLog start(
            Path folder, Ipv4Range pods, Ipv4Range meshAddress, Ipv4Range control, Supplier<Config> access)
            throws IOException {
        ConnectionLog log =
                new ConnectionLog(folder, new Conntrack(pods, EVENT_QUEUE_BYTES), InstantSource.system(), MAX_BYTES);
        log.parts.keep(
                new TraceServer(new InetSocketAddress(meshAddress.toString(), PORT), control, access, log::search));
        log.parts.keep(Daemon.startOnPlatformThread("connection-log", Set.of(), () -> {
            log.update(false);
            return READ_INTERVAL;
        }));
        return log;
    }

    /**
     * Sets the project of every pod address, and must be called before a new pod can send. It deletes the connections
     * of addresses that have lost their project, because the next pod would inherit them.
     */
    public synchronized void assign(Map<String, String> projectByAddress) throws IOException {
        if (isClosed || projectByAddress.equals(projects)) {
            return;
        }
        update(false);
        Map<String, String> before = Objects.requireNonNullElse(projects, projectByAddress);
        Predicate<Translation> isObsolete = each -> !projectOf(each, before).equals(projectOf(each, projectByAddress));
        if (projects != null && (segment == null || open.keySet().stream().anyMatch(isObsolete))) {
            conntrack.delete(isObsolete);
            update(false);
            open.keySet().stream().filter(isObsolete).toList().forEach(each -> closed(each, readMillis));
        }
        projects = Map.copyOf(projectByAddress);
        update(false);
    }

    Findings search(TraceQuery query) throws IOException {
        Instant now = clock.instant();
        update(true);
        return LogSearch.run(folder, query, now);
    }

    synchronized void update(boolean commits) {
        long now = clock.millis();
        if (isClosed) {
            return;
        }
        try {
            if (segment != null && (now < readMillis || now - readMillis > MAX_DELAY_MILLIS)) {
                commit(segment);
                segment = null;
            }
            if (segment != null) {
                record(segment, now, commits);
                return;
            }
            boolean _ = conntrack.readEvents(_ -> {}, _ -> {});
            if (projects != null && Math.abs(now - failedMillis) >= COMMIT_MILLIS) {
                beginSegment(now);
            }
        } catch (IOException e) {
            LOG.warn("connections are not being recorded in {}: {}", folder, e.toString());
            segment = null;
            failedMillis = now;
        }
    }

    private void record(Segment current, long now, boolean commits) throws IOException {
        boolean isComplete = conntrack.readEvents(each -> opened(each, readMillis), each -> closed(each, now));
        if (!isComplete) {
            current.addLoss(readMillis, clock.millis());
        }
        readMillis = now;
        boolean isDue = now - committedMillis >= COMMIT_MILLIS;
        // The kernel reports an expired connection late, and never one that began while nothing was listening.
        if (!isComplete || (isDue && !open.isEmpty())) {
            compareWithKernel();
        }
        flush(current);
        if (commits || isDue) {
            commit(current);
            if (now - current.fromMillis >= SEGMENT_MILLIS) {
                beginSegment(now);
            }
        }
    }

    /** A segment begins with all open connections, so it can be read without the earlier ones. */
    private void beginSegment(long now) throws IOException {
        Segment next = new Segment(folder, now);
        segment = next;
        readMillis = now;
        committedMillis = now;
        freeBytes = 0;
        open.clear();
        compareWithKernel();
        flush(next);
    }

    private void compareWithKernel() throws IOException {
        Set<Translation> present = conntrack.list();
        open.keySet().stream()
                .filter(each -> !present.contains(each))
                .toList()
                .forEach(each -> closed(each, readMillis));
        present.forEach(each -> opened(each, readMillis));
    }

    private void opened(Translation connection, long millis) {
        String project = projectOf(connection, Objects.requireNonNull(projects));
        if (open.putIfAbsent(connection, project) == null && segment != null) {
            segment.add(project, Segment.OPENED, millis, connection);
        }
    }

    private void closed(Translation connection, long millis) {
        String project = open.remove(connection);
        if (project != null && segment != null) {
            segment.add(project, Segment.CLOSED, millis, connection);
        }
    }

    private void flush(Segment current) throws IOException {
        freeBytes -= current.flush();
        if (freeBytes <= 0) {
            freeBytes = Retention.trim(folder, current.folder, readMillis, maxBytes);
        }
    }

    private void commit(Segment current) throws IOException {
        flush(current);
        current.commit(readMillis);
        committedMillis = readMillis;
    }

    private static String projectOf(Translation connection, Map<String, String> projects) {
        String project = projects.get(Translation.host(connection.pod()).toString());
        return project != null && DnsNames.isName(project) ? project : Findings.UNKNOWN_PROJECT;
    }

    @Override
    public void close() {
        synchronized (this) {
            update(true);
            isClosed = true;
            conntrack.close();
        }
        parts.close();
    }
}
