// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.history;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import net.statemesh.api.access.AuditHistories;
import net.statemesh.api.history.History;
import net.statemesh.api.history.HistorySpec;
import net.statemesh.zone.plan.history.Subject;

/** Removes expired entries, and deletes the Histories of deleted subjects once they are empty or too many. */
final class HistoryPruning {
    static final Duration PERIOD = Duration.ofHours(1);
    /** The limit per project, so that creating and deleting applications cannot fill the store. */
    static final int MAX_WITHOUT_SUBJECT = 100;

    /** A full History is much larger than other objects. */
    private static final long PAGE_SIZE = 100;

    private final Histories histories;
    private final Predicate<Subject> exists;
    private final Clock clock;

    HistoryPruning(Histories histories, Predicate<Subject> exists, Clock clock) {
        this.histories = histories;
        this.exists = exists;
        this.clock = clock;
    }

    Duration run() {
        Instant now = clock.instant();
        Map<String, List<History>> withoutSubject = new HashMap<>();
        histories.forEach(PAGE_SIZE, history -> {
            histories.prune(history, now);
            // An audit trail limits its own length, and must not be displaced by deleting applications.
            boolean isAuditTrail = history.getSpec().kind().equals(AuditHistories.KIND)
                    && !history.getSpec().entries().isEmpty();
            if (!isAuditTrail && !exists.test(subject(history))) {
                withoutSubject
                        .computeIfAbsent(history.getMetadata().getNamespace(), _ -> new ArrayList<>())
                        .add(history);
            }
        });
        for (List<History> left : withoutSubject.values()) {
            left.sort(Comparator.comparing(HistoryPruning::last));
            int tooMany = Math.max(0, left.size() - MAX_WITHOUT_SUBJECT);
            left.subList(0, tooMany).forEach(histories::delete);
            left.stream()
                    .skip(tooMany)
                    .filter(history -> history.getSpec().entries().isEmpty())
                    .forEach(histories::delete);
        }
        return PERIOD;
    }

    private static Subject subject(History history) {
        HistorySpec spec = history.getSpec();
        return new Subject(history.getMetadata().getNamespace(), spec.kind(), spec.name());
    }

    private static Instant last(History history) {
        HistorySpec spec = history.getSpec();
        return spec.entries().isEmpty()
                ? Instant.EPOCH
                : Instant.parse(spec.entries().getLast().last());
    }
}
