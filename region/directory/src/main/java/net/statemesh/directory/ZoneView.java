// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.Locale;
import java.util.Optional;

/**
 * A zone in the directory.
 *
 * @param problem why it is offline, refused or not serving; otherwise empty, even without available nodes
 * @param report present only while it is live
 */
public record ZoneView(ZoneEntry entry, Status status, String problem, Optional<ZoneReport> report) {
    /**
     * Statuses from best to worst; a region has its best zone's. A live zone is open on the chain and delivers a valid
     * report.
     */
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
