// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.zone.plan.workload.Metadata;

/** What a Job says of itself. */
public final class Jobs {
    public static final String COMPLETE = "Complete";
    public static final String FAILED = "Failed";

    /** On the Job of a CronJob: the time that it was made for, RFC 3339. */
    public static final String SCHEDULED_FOR = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private Jobs() {}

    /** The condition that says that it is over, for good or ill. */
    public static Optional<JobCondition> end(Job job) {
        return condition(job, COMPLETE).or(() -> condition(job, FAILED));
    }

    public static Optional<Instant> scheduledFor(Job job) {
        return Metadata.time(Metadata.annotations(job).get(SCHEDULED_FOR));
    }

    /** The condition of this type, if it holds. */
    static Optional<JobCondition> condition(Job job, String type) {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
                .findFirst();
    }

    /** Whether {@code spec.managedBy} leaves it to another controller. */
    static boolean isSomebodyElses(Job job) {
        String controller = job.getSpec().getManagedBy();
        return controller != null && !controller.equals("kubernetes.io/job-controller");
    }
}
