// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;

/** Lets one machine at a time restart its services. A turn belongs to a name instead of a process, and it expires. */
public final class Turn {
    /** Outlasts a restart of the API server through which the holder renews it. */
    public static final Duration TERM = Duration.ofMinutes(5);

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(20);

    private record Claim(String holder, Instant until) {}

    private final StoredRecord<Claim> stored;
    private final InstantSource clock;

    private Turn(KubernetesClient client, String name, InstantSource clock) {
        this.stored = new StoredRecord<>(client, name, Claim.class, Map.of());
        this.clock = clock;
    }

    public static Turn ofControlMachines(KubernetesClient client, InstantSource clock) {
        return new Turn(client, "turn.control", clock);
    }

    /** Edge machines share it. Only the enrollment service takes it, on a machine's behalf. */
    public static Turn ofNodes(KubernetesClient client, InstantSource clock) {
        return new Turn(client, "turn.nodes", clock);
    }

    /** Unvouched nodes have their own turn, for which no other machine waits. */
    public static Turn ofUnvouchedNodes(KubernetesClient client, InstantSource clock) {
        return new Turn(client, "turn.unvouched", clock);
    }

    public Optional<String> holder() {
        return stored.read().filter(this::isValid).map(Claim::holder);
    }

    /** Returns whether any machine has had the turn within this time. */
    public boolean wasHeldWithin(Duration time) {
        return stored.read()
                .filter(claim -> claim.until().plus(time).isAfter(clock.instant()))
                .isPresent();
    }

    /** Takes or extends the turn without waiting. Returns the other holder if there is one. */
    public Optional<String> take(String holder, Duration term) {
        return stored.change(present -> present.filter(
                                claim -> isValid(claim) && !claim.holder().equals(holder))
                        .or(() -> Optional.of(new Claim(holder, clock.instant().plus(term)))))
                .map(Claim::holder)
                .filter(actual -> !actual.equals(holder));
    }

    /** Renews a turn that was taken, and releases it when the result is closed. */
    public Parts keep(String holder) {
        Parts parts = new Parts();
        parts.keep(() -> release(holder));
        parts.keep(Daemon.start("turn", Set.of(), () -> {
            Thread.sleep(RENEWAL_INTERVAL);
            try {
                pass(holder, holder, TERM);
            } catch (KubernetesClientException _) {
                // The holder is restarting its API server.
            }
            return Duration.ZERO;
        }));
        return parts;
    }

    public void release(String holder) {
        pass(holder, "", Duration.ZERO);
    }

    /** Does nothing unless {@code holder} was the last to take the turn. */
    public void pass(String holder, String successor, Duration term) {
        stored.change(present -> present.filter(claim -> claim.holder().equals(holder))
                .map(_ -> new Claim(successor, clock.instant().plus(term))));
    }

    private boolean isValid(Claim claim) {
        return !claim.holder().isEmpty() && claim.until().isAfter(clock.instant());
    }
}
