// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;

/** Turns a node's samples into claims. Not thread-safe. */
public final class ClaimRecorder {
    /** A longer gap between samples means that the machine was suspended or its clock jumped. It is not claimed. */
    private static final int MAX_GAP_SECONDS = 10;

    /** Bytes can wait this long in socket buffers before a router counts them. */
    private static final int ROUTER_LAG_SECONDS = 10;

    /** A router samples at other moments, so it can count bytes this much earlier. */
    private static final int ROUTER_LEAD_SECONDS = 2;

    private final Map<String, Claim> open = new HashMap<>();
    private final List<Claim> closed = new ArrayList<>();

    /** The zone bytes of the current period's last seconds, by subject. */
    private final Map<String, Long> carried = new HashMap<>();

    /** The latest edge of a period up to which each subject is claimed. */
    private final Map<String, Long> edges = new HashMap<>();

    private int periodSeconds = 60;
    private Map<String, SentBytes> counters = Map.of();
    private long sampledAt;
    private long openedAt;

    /** Sets the length of a billing period. Until then, every minute is treated as one. */
    void periodSeconds(int seconds) {
        periodSeconds = seconds;
    }

    /**
     * Claims the time since the previous sample.
     *
     * @param running the counters of the running pods, by UID
     * @return the claims to sign, after a full window or a gap; otherwise none
     */
    public List<Claim> sample(long now, Map<String, SentBytes> running) {
        if (now == sampledAt) {
            return List.of();
        }
        boolean continuous = now > sampledAt && now - sampledAt <= MAX_GAP_SECONDS;
        if (continuous) {
            extend(Claim.NODE, now, SentBytes.NONE);
            running.forEach((uid, sent) -> extend(uid, now, sent));
        } else {
            carried.clear();
            edges.clear();
        }
        counters = Map.copyOf(running);
        carried.keySet().retainAll(running.keySet());
        edges.keySet().retainAll(running.keySet());
        sampledAt = now;
        return continuous && now - openedAt < Evidence.WINDOW_SECONDS ? List.of() : seal();
    }

    /** Removes and returns everything that has been claimed. */
    public List<Claim> seal() {
        List<Claim> claims =
                Stream.concat(closed.stream(), open.values().stream()).toList();
        closed.clear();
        open.clear();
        openedAt = sampledAt;
        return claims;
    }

    /**
     * A period's egress is the smaller of the node's and the routers' counts. No claim therefore crosses a period's
     * edge, and zone bytes that a router may count on the other side are claimed there too.
     */
    private void extend(String subject, long now, SentBytes sent) {
        SentBytes before = counters.getOrDefault(subject, sent);
        long zone = increase(before.zone(), sent.zone());
        Long previousEdge = edges.get(subject);
        if (zone > 0 && previousEdge != null && sampledAt - previousEdge < ROUTER_LEAD_SECONDS) {
            closed.add(new Claim(subject, previousEdge - 1, previousEdge, zone, 0, 0));
        }
        long region = increase(before.region(), sent.region());
        long internet = increase(before.internet(), sent.internet());
        long from = sampledAt;
        while (from < now) {
            long edge = (from / periodSeconds + 1) * periodSeconds;
            long to = Math.min(now, edge);
            long late = from % periodSeconds == 0 ? Objects.requireNonNullElse(carried.remove(subject), 0L) : 0;
            append(new Claim(subject, from, to, plus(zone, late), to == now ? region : 0, to == now ? internet : 0));
            if (to == now && edge - now < ROUTER_LAG_SECONDS) {
                carried.merge(subject, zone, ClaimRecorder::plus);
            }
            if (to == edge) {
                edges.put(subject, edge);
            }
            from = to;
        }
    }

    private void append(Claim next) {
        Claim last = open.get(next.subject());
        if (last == null || last.to() != next.from() || next.from() % periodSeconds == 0) {
            Optional.ofNullable(last).ifPresent(closed::add);
            open.put(next.subject(), next);
        } else {
            open.put(
                    next.subject(),
                    new Claim(
                            next.subject(),
                            last.from(),
                            next.to(),
                            plus(last.zoneBytes(), next.zoneBytes()),
                            plus(last.regionBytes(), next.regionBytes()),
                            plus(last.internetBytes(), next.internetBytes())));
        }
    }

    /** A counter starts again at zero when the pod gets a new sandbox. */
    private static long increase(long before, long after) {
        return Math.min(Claim.MAX_BYTES, after < before ? after : after - before);
    }

    private static long plus(long first, long second) {
        return Math.min(Claim.MAX_BYTES, first + second);
    }
}
