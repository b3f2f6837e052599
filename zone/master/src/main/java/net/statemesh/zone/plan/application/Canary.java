// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.Optional;
import net.statemesh.api.application.Release;

/**
 * A new release that runs beside the one that serves, with a share of the requests. That one stays whole, so that going back takes no time.
 *
 * @param stable the release that serves
 */
record Canary(Release stable, int percent, int replicas) {
    private static final int WHOLE = 100;

    /** Empty unless a share is set, and the wanted revision is another than the one that has served last. */
    static Optional<Canary> of(Observation seen, Optional<Release> serving, String revision) {
        Integer percent = seen.application().getSpec().canaryPercent();
        int wanted = seen.application().wantedReplicas();
        return percent == null || wanted == 0
                ? Optional.empty()
                : serving.filter(release -> !release.getSpec().revision().equals(revision))
                        .map(release -> new Canary(release, percent, Math.ceilDiv(wanted * percent, WHOLE)));
    }

    String stableRevision() {
        return stable.getSpec().revision();
    }
}
