// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.autoscale;

import java.util.Optional;
import net.statemesh.zone.plan.autoscale.Scaler;

/** Warns once per gap when an application's metrics have been missing for too long. */
final class MissingMetricsWarning {
    /** Longer than a replica's warm-up and the wait for a terminated router. */
    static final long PATIENCE_MILLIS = 90_000;

    private long seenMillis;
    private boolean said;

    MissingMetricsWarning(long nowMillis) {
        seenMillis = nowMillis;
    }

    /** Returns the warning if it is due now. */
    Optional<String> of(Scaler.Look look) {
        Optional<String> missing = missing(look);
        if (missing.isEmpty() || look.starting()) {
            seenMillis = look.nowMillis();
            said = false;
        }
        if (said || look.nowMillis() - seenMillis < PATIENCE_MILLIS) {
            return Optional.empty();
        }
        said = true;
        return missing;
    }

    private static Optional<String> missing(Scaler.Look look) {
        if (look.spec().countsRequests() && !look.requests().complete()) {
            return Optional.of(
                    "not every router reports its requests, so the application does not scale down; check the routers' logs, and run statemesh zone install to restore their permissions");
        }
        return look.replicas() > 0
                        && look.use().values().stream().anyMatch(reading -> reading.unknown() == look.replicas())
                ? Optional.of(
                        "no ready replica has metrics, so the application does not scale down; an existing cluster needs a metrics server for this")
                : Optional.empty();
    }
}
