// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.application.Application;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.machine.Json;

/**
 * The hourly cost of a project's workloads when it was paused. The project must afford them to resume, or it would be
 * paused again at once. Pure.
 */
record PausedWorkloads(List<Cost> costs) {
    /**
     * The cost of one workload.
     *
     * @param podMicros the cost of the pods that had a node
     * @param declaredMicros the cost that its spec declared, which lacks the defaults that admission adds to pods
     */
    record Cost(Workload workload, long podMicros, long declaredMicros) {
        /**
         * An application resumes without the extra replicas of a rollout and those that are held back. Returns empty
         * for one with a canary, because the spec does not describe the stable replicas, which also start again.
         */
        static Optional<Cost> ofApplication(Workload workload, long podMicros, Application application, Prices cap) {
            if (Workload.canaryPercent(application) > 0) {
                return Optional.empty();
            }
            long admitted = cappedMicros(
                    () -> Reservation.perReplica(application.getSpec()).times(application.admittedReplicas()), cap);
            long micros = Math.min(podMicros, admitted);
            return Optional.of(new Cost(workload, micros, micros));
        }

        long after(long declaredNow) {
            if (declaredNow == 0) {
                return 0;
            }
            if (declaredNow >= declaredMicros) {
                return podMicros;
            }
            long scaled = (long) Math.ceil((double) podMicros * declaredNow / declaredMicros);
            return Math.min(podMicros, Math.max(declaredNow, scaled));
        }
    }

    /** @param declared returns what a workload's spec declares now: 0 if it is gone, and empty for an unknown kind */
    long hourlyMicros(Function<Workload, Optional<Long>> declared) {
        return costs.stream()
                .mapToLong(
                        cost -> declared.apply(cost.workload()).map(cost::after).orElse(cost.podMicros()))
                .sum();
    }

    /** A spec can ask for more than a long can hold, and must not stop the billing of other projects. */
    static long cappedMicros(Supplier<Reservation> declared, Prices cap) {
        try {
            return Math.max(0, cap.hourlyMicros(declared.get()));
        } catch (ArithmeticException | IllegalArgumentException _) {
            return Long.MAX_VALUE;
        }
    }

    String json() {
        return Json.tree(this).toString();
    }

    static PausedWorkloads parse(String json) {
        try {
            return Json.standard().readValue(json, PausedWorkloads.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
