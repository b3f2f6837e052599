// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.Locale;
import java.util.Optional;

/**
 * A zone in the directory.
 *
 * @param problem why it is offline, refused or unhealthy; otherwise empty
 * @param report present only while it is live
 */
public record ZoneView(ZoneEntry entry, Status status, String problem, Optional<ZoneReport> report) {
    /** A zone is live only while it is open on the chain and delivers a valid report. A region has the first status that one of its zones has. */
    public enum Status {
        LIVE,
        OFFLINE,
        REFUSED,
        PLANNED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ZoneView offline(ZoneEntry entry, String problem) {
        return new ZoneView(entry, Status.OFFLINE, problem, Optional.empty());
    }

    static ZoneView refused(ZoneEntry entry, String problem) {
        return new ZoneView(entry, Status.REFUSED, problem, Optional.empty());
    }

    public String name() {
        return entry.name();
    }

    public boolean isHealthy() {
        return report.filter(live -> live.serving() && live.capacity().availableNodes() > 0)
                .isPresent();
    }
}
