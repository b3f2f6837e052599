// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.leader;

import java.time.Duration;

/**
 * The fields of a Lease that the election uses. Its timestamps are omitted, because a candidate trusts only its own
 * clock.
 *
 * @param holder the leader, or empty after a release
 * @param duration how long others must wait after a renewal
 * @param transitions how often the holder has changed
 * @param version the resource version, or empty if there is no Lease
 */
public record LeaseRecord(String holder, Duration duration, int transitions, String version) {
    /** The cap on the duration, so that a manually edited Lease cannot block a zone forever. */
    public static final Duration LONGEST = Duration.ofSeconds(60);

    public LeaseRecord {
        duration = duration.compareTo(LONGEST) > 0 ? LONGEST : duration;
    }

    public static LeaseRecord absent(Duration duration) {
        return new LeaseRecord("", duration, 0, "");
    }

    boolean exists() {
        return !version.isEmpty();
    }
}
