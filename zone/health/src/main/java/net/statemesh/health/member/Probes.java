// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.member;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import net.statemesh.health.protocol.Message;
import net.statemesh.health.protocol.Reached;
import net.statemesh.health.protocol.Timing;
import org.jspecify.annotations.Nullable;

/** The probes that this node runs as a witness. Not thread-safe. {@link #tick} sends the pings and times them out. */
final class Probes {
    /** Beyond this limit, the oldest probe is evicted. */
    private static final int MAX_PROBES = 64;

    private static final class Probe {
        private final long round;
        private final int target;
        private long endMillis;
        private int pings;
        private long nextMillis;
        private boolean machine;
        private @Nullable Reached result;

        private Probe(long round, int target, long nowMillis) {
            this.round = round;
            this.target = target;
            this.endMillis = nowMillis + Timing.PING_PATIENCE_MILLIS;
            this.nextMillis = nowMillis;
        }

        private long dueMillis() {
            return pings < Timing.PINGS ? nextMillis : endMillis;
        }

        /** A witness that was paused may not have sent its pings or read the responses, so the pause is no evidence. */
        private void discountPause(long nowMillis) {
            long lateMillis = nowMillis - dueMillis();
            if (lateMillis > Timing.PING_MILLIS) {
                endMillis = Math.max(endMillis + lateMillis, nowMillis + Timing.PING_MILLIS);
            }
        }

        private Message.ProbeReport report() {
            return new Message.ProbeReport(round, target, Objects.requireNonNull(result));
        }
    }

    /** The latest round's probe of each target. */
    private final Map<Integer, Probe> probes = new LinkedHashMap<>();

    private final ObjIntConsumer<Message> send;

    Probes(ObjIntConsumer<Message> send) {
        this.send = send;
    }

    /** Starts a probe and returns true if the round is new. A repeated request resends a finished report. */
    boolean requested(long round, int target, int master, long nowMillis) {
        Probe known = probes.get(target);
        if (known != null && known.round >= round) {
            if (known.round == round && known.result != null) {
                send.accept(known.report(), master);
            }
            return false;
        }
        probes.remove(target);
        if (probes.size() >= MAX_PROBES) {
            Iterator<Probe> oldest = probes.values().iterator();
            oldest.next();
            oldest.remove();
        }
        probes.put(target, new Probe(round, target, nowMillis));
        return true;
    }

    void answered(long round, int target, int master) {
        Probe probe = probes.get(target);
        if (probe != null && probe.round == round && probe.result == null) {
            conclude(probe, Reached.AGENT, master);
        }
    }

    void machineAnswered(long round, int target) {
        Probe probe = probes.get(target);
        if (probe != null && probe.round == round) {
            probe.machine = true;
        }
    }

    void tick(long nowMillis, int master) {
        for (Probe probe : probes.values()) {
            probe.discountPause(nowMillis);
            if (probe.result == null && nowMillis >= probe.endMillis) {
                conclude(probe, probe.machine ? Reached.MACHINE : Reached.NOTHING, master);
            } else if (probe.result == null && probe.pings < Timing.PINGS && nowMillis >= probe.nextMillis) {
                probe.pings++;
                probe.nextMillis = nowMillis + Timing.PING_MILLIS;
                send.accept(new Message.Ping(probe.round), probe.target);
            }
        }
    }

    private void conclude(Probe probe, Reached result, int master) {
        probe.result = result;
        send.accept(probe.report(), master);
    }

    long nextTickMillis() {
        long next = Long.MAX_VALUE;
        for (Probe probe : probes.values()) {
            if (probe.result == null) {
                next = Math.min(next, probe.dueMillis());
            }
        }
        return next;
    }
}
