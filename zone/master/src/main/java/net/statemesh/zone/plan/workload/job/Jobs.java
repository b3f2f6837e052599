// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.zone.plan.workload.Metadata;

/** Accessors for a Job's conditions and annotations. */
public final class Jobs {
    public static final String COMPLETE = "Complete";
    public static final String FAILED = "Failed";

    /** The annotation with the RFC 3339 time for which a CronJob created the Job. */
    public static final String SCHEDULED_FOR = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private Jobs() {}

    /** Returns the Complete or Failed condition. */
    public static Optional<JobCondition> end(Job job) {
        return condition(job, COMPLETE).or(() -> condition(job, FAILED));
    }

    public static Optional<Instant> scheduledFor(Job job) {
        return Metadata.time(Metadata.annotations(job).get(SCHEDULED_FOR));
    }

    /** Returns the condition if it is true. */
    static Optional<JobCondition> condition(Job job, String type) {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
                .findFirst();
    }

    /** Returns whether {@code spec.managedBy} names another controller. */
    static boolean isManagedExternally(Job job) {
        String controller = job.getSpec().getManagedBy();
        return controller != null && !controller.equals("kubernetes.io/job-controller");
    }
}
