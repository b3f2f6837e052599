// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReleaseStatus;
import net.statemesh.zone.plan.Conditions;
import org.jspecify.annotations.Nullable;

/** Decides whether a release that has not served yet has failed. A release that has served is never rolled back. */
final class RollbackRule {
    /** A container may exit once during startup, for example while a dependency is unavailable. */
    static final int FORGIVEN_CRASHES = 1;
    /** How long a registry or Secret may be unavailable. */
    static final Duration START_FAILURE_GRACE = Duration.ofSeconds(10);

    private static final Set<String> CRASHES = Set.of(Reason.CRASH_LOOPING, Reason.OUT_OF_MEMORY);
    private static final Set<String> NEVER_STARTED =
            Set.of(Reason.IMAGE_PULL_FAILED, Reason.CONTAINER_NOT_STARTED, Reason.SECRET_MISSING);

    private final Observation seen;
    private final ReleaseStatus status;
    private final List<Replica> updated;
    private final boolean hasDeadline;

    /**
     * Creates the rule.
     *
     * @param updated the release's live replicas
     * @param hasDeadline false for a canary that has been ready, which waits for promotion
     */
    RollbackRule(Observation seen, ReleaseStatus status, List<Replica> updated, boolean hasDeadline) {
        this.hasDeadline = hasDeadline;
        this.seen = seen;
        this.status = status;
        this.updated = updated;
    }

    /** Returns whether this replica's crashes alone fail the release. */
    static boolean endsARollout(Replica replica) {
        return hasTrouble(replica, CRASHES) && replica.restarts() >= FORGIVEN_CRASHES;
    }

    /** Returns the failure, or empty while the release can still succeed. */
    Optional<ReleaseFailure> failure(Release release) {
        ReleaseFailure failure = status.failure();
        if (failure != null && (updated.stream().anyMatch(RollbackRule::endsARollout) || neverStarts(failure))) {
            return Optional.of(failure);
        }
        return isDeadlineOver() ? Optional.of(late(release)) : Optional.empty();
    }

    /** Returns the time until the next timeout, or null if none is pending. */
    @Nullable
    Duration recheckAfter() {
        Instant graceUntil = status.failure() == null || !hasTrouble(NEVER_STARTED) ? null : graceEnd(status.failure());
        return Stream.of(Optional.of(deadline()), Optional.ofNullable(graceUntil))
                .flatMap(Optional::stream)
                .map(end -> Duration.between(seen.now(), end))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private boolean neverStarts(ReleaseFailure failure) {
        return NEVER_STARTED.contains(failure.reason())
                && hasTrouble(NEVER_STARTED)
                && !seen.now().isBefore(graceEnd(failure));
    }

    private boolean isDeadlineOver() {
        return hasDeadline && !seen.now().isBefore(deadline());
    }

    /** Counts from the latest of the last progress, the first replica's creation and this master's start. */
    private Instant deadline() {
        Instant progressed =
                status.progressedAt() == null ? seen.watchingSince() : Instant.parse(status.progressedAt());
        Instant begun = updated.stream()
                .map(Replica::createdAt)
                .min(Comparator.naturalOrder())
                .orElse(progressed);
        return Stream.of(progressed, begun, seen.watchingSince())
                .max(Comparator.naturalOrder())
                .orElseThrow()
                .plusSeconds(seen.application().getSpec().progressDeadlineSeconds());
    }

    private static Instant graceEnd(ReleaseFailure failure) {
        return Instant.parse(Objects.requireNonNull(failure.time())).plus(START_FAILURE_GRACE);
    }

    /** Builds the deadline failure, with its cause if known. */
    private ReleaseFailure late(Release release) {
        String within = "not ready within " + seen.application().getSpec().progressDeadlineSeconds()
                + " s (progressDeadlineSeconds)";
        ReleaseFailure known = status.failure();
        Replica unready = updated.stream()
                .filter(replica -> !replica.ready())
                .min(Comparator.comparing(replica -> replica.trouble() == null))
                .orElse(null);
        Trouble trouble = known != null
                ? new Trouble(known.reason(), known.message(), true, known.logLines())
                : unready == null ? null : unready.trouble();
        return new ReleaseFailure(
                release.getSpec().number(),
                release.getSpec().generation(),
                null,
                trouble == null ? Reason.DEADLINE_EXCEEDED : trouble.reason(),
                trouble == null ? within : within + ": " + trouble.message(),
                known != null ? known.replica() : unready == null ? null : unready.name(),
                trouble == null ? List.of() : trouble.logLines(),
                seen.actor(),
                Conditions.timestamp(seen.now()));
    }

    private boolean hasTrouble(Set<String> reasons) {
        return updated.stream().anyMatch(replica -> hasTrouble(replica, reasons));
    }

    private static boolean hasTrouble(Replica replica, Set<String> reasons) {
        return replica.trouble() != null && reasons.contains(replica.trouble().reason());
    }
}
