// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import java.util.Optional;
import java.util.Set;
import net.statemesh.gateway.plan.PeerPaths;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.path.Redial;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the endpoint of one tunnel. A silent tunnel restarts at each path in turn. A relayed tunnel tries a direct
 * path at growing intervals, because WireGuard has one endpoint for a peer and a failed trial loses packets. Pure.
 */
final class Dialer {
    private static final int FIRST_TRIAL_SECONDS = 15;
    private static final int MAX_TRIAL_SECONDS = 600;
    private static final int YIELD_SECONDS = 5;
    /** With this interval, {@link Redial} accepts three seconds of silence. */
    private static final long PROBE_INTERVAL_MILLIS = 250;
    /** A deposed gateway must resign before it would restart its tunnels. */
    private static final int SILENT_AFTER_SECONDS = 2;

    private final boolean yields;
    private Redial redial;
    private Set<Endpoint> known = Set.of();
    private @Nullable Endpoint relayBeforeTrial;
    private long receivedBytes;
    private int silentSeconds;
    private int relayedSeconds;
    private int trialIntervalSeconds = FIRST_TRIAL_SECONDS;

    Dialer(boolean yields) {
        this.yields = yields;
        redial = new Redial(yields);
    }

    boolean isSilent() {
        return silentSeconds >= SILENT_AFTER_SECONDS;
    }

    /**
     * Is called once a second with the session's state. Returns an endpoint if the session is to be restarted there.
     * Without a restart, the peer's next packet would restore the former endpoint.
     */
    Optional<Endpoint> poll(@Nullable Endpoint current, long received, PeerPaths paths) {
        silentSeconds = received > receivedBytes ? 0 : silentSeconds + 1;
        Optional<Endpoint> next = trialStep(current, paths);
        if (next.isPresent() || !known.containsAll(paths.all())) {
            redial = new Redial(yields);
        }
        known = Set.copyOf(paths.all());
        if (next.isEmpty()) {
            next = redial.poll(current, received, paths.all(), PROBE_INTERVAL_MILLIS);
        }
        receivedBytes = next.isPresent() ? 0 : received;
        return next;
    }

    private Optional<Endpoint> trialStep(@Nullable Endpoint current, PeerPaths paths) {
        Optional<Endpoint> fallback = Optional.ofNullable(relayBeforeTrial);
        relayBeforeTrial = null;
        if (silentSeconds > 0) {
            return fallback;
        }
        if (current == null || !paths.relayed().containsKey(current)) {
            trialIntervalSeconds = Math.max(FIRST_TRIAL_SECONDS, trialIntervalSeconds - 1);
            return Optional.empty();
        }
        if (++relayedSeconds < trialIntervalSeconds + (yields ? YIELD_SECONDS : 0)) {
            return Optional.empty();
        }
        relayedSeconds = 0;
        relayBeforeTrial = current;
        trialIntervalSeconds = Math.min(2 * trialIntervalSeconds, MAX_TRIAL_SECONDS);
        return Optional.of(paths.direct().getFirst());
    }
}
