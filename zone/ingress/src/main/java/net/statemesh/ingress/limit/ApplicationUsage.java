// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts the responses of each application and the bytes of each replica. Bytes count only after the first
 * {@link #takeBytes}, and responses after that or the first {@link #metrics}. Thread-safe.
 */
public final class ApplicationUsage {
    private static final int MAX_APPLICATIONS = 200_000;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int IDLE_SWEEPS = 3600;

    /** Marks an idle counter that is being removed. It stays negative whatever is added to it. */
    private static final long RETIRED = Long.MIN_VALUE;

    private static final class Counters {
        final LongAdder requests = new LongAdder();
        final LongAdder errors = new LongAdder();
        final Map<String, AtomicLong> bytesByReplica = new ConcurrentHashMap<>();
        volatile boolean used = true;
        boolean exported;
    }

    private final Map<String, Counters> byOwner = new ConcurrentHashMap<>();
    private volatile boolean countsResponses;
    private volatile boolean countsBytes;

    /** Counts a finished request, TCP connection or UDP session of {@code PROJECT/APPLICATION}, and its bytes. */
    public void count(String owner, @Nullable String replica, int status, long bytes) {
        finished(owner, status);
        if (replica != null) {
            delivered(owner, replica, bytes);
        }
    }

    /** Counts a finished request, TCP connection or UDP session of {@code PROJECT/APPLICATION}. */
    public void finished(String owner, int status) {
        Counters counters = countsResponses || countsBytes ? countersOf(owner) : null;
        if (counters != null) {
            counters.requests.increment();
            if (status >= FIRST_SERVER_ERROR) {
                counters.errors.increment();
            }
        }
    }

    /** Counts bytes as they pass, so that a long stream is charged in the periods in which it flows. */
    public void delivered(String owner, String replica, long bytes) {
        Counters counters = countsBytes ? countersOf(owner) : null;
        if (counters == null) {
            return;
        }
        while (true) {
            AtomicLong counter = counters.bytesByReplica.get(replica);
            if (counter == null) {
                counters.bytesByReplica.putIfAbsent(replica, new AtomicLong());
            } else if (counter.addAndGet(bytes) < 0) {
                counters.bytesByReplica.remove(replica, counter);
            } else {
                return;
            }
        }
    }

    private @Nullable Counters countersOf(String owner) {
        Counters counters = byOwner.get(owner);
        if (counters == null && byOwner.size() < MAX_APPLICATIONS) {
            counters = byOwner.computeIfAbsent(owner, _ -> new Counters());
        }
        if (counters != null && !counters.used) {
            counters.used = true;
        }
        return counters;
    }

    /** Returns the bytes since the previous call, by {@code PROJECT/POD}. */
    public Map<String, Long> takeBytes() {
        countsBytes = true;
        Map<String, Long> taken = new HashMap<>();
        byOwner.forEach((owner, counters) -> counters.bytesByReplica.forEach((replica, counter) -> {
            long bytes = counter.getAndUpdate(count -> count > 0 ? 0 : RETIRED);
            if (bytes <= 0) {
                counters.bytesByReplica.remove(replica, counter);
            } else {
                taken.merge(owner.substring(0, owner.indexOf('/') + 1) + replica, bytes, Long::sum);
            }
        }));
        return taken;
    }

    /**
     * Returns the Prometheus text format. A new series is first exported as 0, so that {@code rate()} includes its
     * first requests.
     */
    public synchronized String metrics() {
        countsResponses = true;
        StringBuilder text = new StringBuilder();
        byOwner.forEach((owner, counters) -> {
            String labels = "{project=\"" + owner.replaceFirst("/", "\",application=\"") + "\"} ";
            text.append("statemesh_application_requests_total" + labels
                    + (counters.exported ? counters.requests.sum() : 0) + "\n");
            text.append("statemesh_application_errors_total" + labels + (counters.exported ? counters.errors.sum() : 0)
                    + "\n");
            counters.exported = true;
        });
        return text.toString();
    }

    /** Forgets the applications that have been idle for an hour. The router calls it once a second. */
    public void sweep(int tick) {
        if (tick % IDLE_SWEEPS == 0) {
            byOwner.values().removeIf(counters -> !counters.used);
            byOwner.values().forEach(counters -> counters.used = false);
        }
    }
}
