// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;

/** Turns a node's samples into claims. Pure. */
public final class ClaimRecorder {
    /** A longer gap between samples means that the machine was suspended or its clock jumped. It is not claimed. */
    private static final int MAX_GAP_SECONDS = 10;

    private final Map<String, Claim> open = new HashMap<>();
    private final List<Claim> closed = new ArrayList<>();
    private Map<String, SentBytes> counters = Map.of();
    private long sampledAt;
    private long openedAt;

    /**
     * Claims the time since the previous sample.
     *
     * @param running the counters of the running pods, by UID
     * @return the claims to sign now, if the record is full
     */
    public List<Claim> sample(long now, Map<String, SentBytes> running) {
        if (now == sampledAt) {
            return List.of();
        }
        boolean continuous = now > sampledAt && now - sampledAt <= MAX_GAP_SECONDS;
        if (continuous) {
            extend(Claim.NODE, now, SentBytes.NONE);
            running.forEach((uid, sent) -> extend(uid, now, sent));
        }
        counters = Map.copyOf(running);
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

    private void extend(String subject, long now, SentBytes sent) {
        Claim claim = open.get(subject);
        if (claim == null || claim.to() != sampledAt) {
            Optional.ofNullable(claim).ifPresent(closed::add);
            claim = new Claim(subject, sampledAt, now, 0, 0, 0);
        }
        SentBytes before = counters.getOrDefault(subject, sent);
        open.put(
                subject,
                new Claim(
                        subject,
                        claim.from(),
                        now,
                        plus(claim.zoneBytes(), before.zone(), sent.zone()),
                        plus(claim.regionBytes(), before.region(), sent.region()),
                        plus(claim.internetBytes(), before.internet(), sent.internet())));
    }

    /** A counter starts again at zero when the pod gets a new sandbox. */
    private static long plus(long sum, long before, long after) {
        return Math.min(Claim.MAX_BYTES, sum + (after < before ? after : after - before));
    }
}
