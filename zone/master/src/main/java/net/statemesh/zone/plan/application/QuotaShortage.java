// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;

/**
 * Chooses the replicas that must stop before their replacements start, because the project's quota has no capacity for both. Without
 * this, an application in a full project would neither fail over nor leave a drained node.
 *
 * @param replicas all replicas of one rollout, including those that are terminating
 * @param missing how many replicas do not fit the quota
 */
record QuotaShortage(Observation seen, Roster roster, List<Replica> replicas, int missing) {
    /** The only replica waits this long, because the project's other applications release quota when they have moved. */
    static final Duration ONLY_REPLICA_DELAY = Duration.ofMinutes(1);

    /** Returns replicas on dead and lost nodes, which serve nothing and use quota until their deletion is forced. */
    List<Replica> unreachable() {
        return replicas.stream().filter(roster::isUnreachable).limit(missing).toList();
    }

    /** Returns the next replica that must leave its node. A ready one is returned only if all replicas are ready. */
    Optional<Replica> nextToLeave() {
        if (!replicas.stream().allMatch(roster::holdsItsPlace)) {
            return Optional.empty();
        }
        boolean allAreReady = replicas.stream().allMatch(Replica::ready);
        return replicas.stream()
                .filter(roster::isLeaving)
                .filter(replica -> allAreReady || !replica.ready())
                .findFirst();
    }

    /** Returns how long the application's only replica still waits for quota before it stops. One that is not ready does not wait. */
    Optional<Duration> delayLeft() {
        if (!replicas.stream().allMatch(Replica::ready)) {
            return Optional.empty();
        }
        Instant since = seen.application()
                .state()
                .condition(ConditionTypes.PROGRESSING)
                .filter(condition -> Reason.QUOTA_EXCEEDED.equals(condition.reason()))
                .map(Condition::lastTransitionTime)
                .map(Instant::parse)
                .orElse(seen.now());
        return Optional.of(Duration.between(seen.now(), since.plus(ONLY_REPLICA_DELAY)))
                .filter(Duration::isPositive);
    }
}
