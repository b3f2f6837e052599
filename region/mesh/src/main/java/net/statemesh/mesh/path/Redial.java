// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import java.util.List;
import java.util.Optional;
import net.statemesh.mesh.membership.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to restart a WireGuard session that receives nothing, and at which endpoint.
 *
 * <p>WireGuard alone waits 15 seconds before it doubts a session, tries only one endpoint, and rejects a peer whose
 * clock went backwards. Removing the peer and adding it again solves all three. When both ends do this, their
 * handshakes open their NATs.
 */
public final class Redial {
    private static final int MILLIS_PER_SECOND = 1_000;
    private static final int SILENT_PERIODS = 3;
    private static final int MAX_RETRY_SECONDS = 20;

    private final int extraSeconds;
    private List<Endpoint> known = List.of();
    private @Nullable Endpoint untried;
    private long receivedBytes;
    private int silentSeconds;
    private int attempts;

    /** Handshakes that cross each other both fail, so one end of each pair {@code yields} by waiting longer. */
    public Redial(boolean yields) {
        extraSeconds = yields ? 1 : 0;
    }

    /**
     * Is called once a second with the session's state. Returns an endpoint if the session is to be restarted there.
     */
    public Optional<Endpoint> poll(
            @Nullable Endpoint current, long received, List<Endpoint> candidates, long probeIntervalMillis) {
        candidates.stream()
                .filter(candidate -> !known.contains(candidate) && (current == null || !candidates.contains(current)))
                .findFirst()
                .ifPresent(fresh -> {
                    untried = fresh;
                    attempts = 0;
                });
        known = candidates;
        boolean alive = received > receivedBytes;
        receivedBytes = received;
        if (alive) {
            silentSeconds = 0;
            attempts = 0;
            return Optional.empty();
        }
        long patienceSeconds = received > 0
                ? probeIntervalMillis * SILENT_PERIODS * PeerPaths.STANDBY_EVERY_ROUNDS / MILLIS_PER_SECOND
                : Math.min(1 + attempts / 2, MAX_RETRY_SECONDS);
        if (current != null && ++silentSeconds < patienceSeconds + extraSeconds) {
            return Optional.empty();
        }
        Optional<Endpoint> next = next(current, received > 0);
        untried = null;
        receivedBytes = 0;
        silentSeconds = 0;
        attempts++;
        return next;
    }

    private Optional<Endpoint> next(@Nullable Endpoint current, boolean worked) {
        if (untried != null && known.contains(untried)) {
            return Optional.of(untried);
        }
        if (worked || known.isEmpty()) {
            return Optional.ofNullable(current);
        }
        return Optional.of(known.get(current == null ? 0 : (known.indexOf(current) + 1) % known.size()));
    }
}
