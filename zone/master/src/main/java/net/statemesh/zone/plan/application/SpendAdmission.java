// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.project.SpendBudget;

/**
 * Decides how many replicas of an application its project's spend limit admits. Only an increase of the replica count
 * is checked, so an admitted replica can always be replaced or updated. Pure.
 *
 * @param applications returns all applications of the project
 * @param pods returns all pods of the project
 */
public record SpendAdmission(SpendBudget budget, Supplier<List<Application>> applications, Supplier<List<Pod>> pods) {
    /** An increase is admitted whole or not at all, because a part that just fits would soon use up the limit. */
    public int replicas(Application application) {
        int held = held(application);
        int wanted = application.wantedReplicas();
        return wanted == held || covers(application) ? wanted : held;
    }

    /** An application from before the limit keeps all its replicas. */
    private static int held(Application application) {
        ApplicationStatus status = application.state();
        boolean isNew = status.admittedReplicas() == null && status.release() == null && status.replicas() == 0;
        return isNew ? 0 : application.admittedReplicas();
    }

    private boolean covers(Application application) {
        String name = application.getMetadata().getName();
        Stream<Reservation> others = applications.get().stream()
                .filter(other -> !other.getMetadata().getName().equals(name))
                .filter(other -> other.getSpec() != null && !other.isMarkedForDeletion() && held(other) > 0)
                .map(other -> Reservation.perReplica(other.getSpec()).times(held(other)));
        Stream<Reservation> otherPods = pods.get().stream()
                .filter(pod -> !StatusConditions.isFinished(pod) && !pod.isMarkedForDeletion() && !isReplica(pod))
                .map(Reservation::of);
        try {
            Reservation all = Stream.concat(others, otherPods)
                    .reduce(
                            Reservation.perReplica(application.getSpec()).times(application.wantedReplicas()),
                            Reservation::plus);
            return Prices.parse("prices", budget.prices()).hourlyMicros(all) <= budget.hourlyMicros();
        } catch (ArithmeticException | IllegalArgumentException | StateMeshException _) {
            return false; // An absurd amount must not stop the reconciliation of the admitted replicas.
        }
    }

    private static boolean isReplica(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> Boolean.TRUE.equals(owner.getController())
                        && owner.getKind().equals("Application"));
    }
}
