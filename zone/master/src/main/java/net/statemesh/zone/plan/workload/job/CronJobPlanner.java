// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cron.Cron;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.Templates;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.WorkloadReason;
import net.statemesh.zone.plan.workload.Write;
import org.jspecify.annotations.Nullable;

/**
 * Plans a CronJob. Each Job is named after its scheduled time, so it cannot be created twice. It is kept until the
 * status records that time, after which only later times are due, even if the clock goes back.
 */
public final class CronJobPlanner {
    /** Limits the wait, because timers do not follow wall clock changes. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);
    /** A run this far in the future came from a wrong clock, and is ignored. */
    private static final Duration CLOCK_ERROR = Duration.ofDays(1);

    private final CronJob cron;
    private final CronJobSpec spec;
    private final Scene scene;
    private final WorkloadPlan plan = new WorkloadPlan();
    private final List<Job> jobs;
    private final List<Job> active;

    private CronJobPlanner(CronJob cron, Scene scene) {
        this.cron = cron;
        this.spec = cron.getSpec();
        this.scene = scene;
        this.jobs =
                scene.stock().controlledBy(Job.class, cron.getMetadata().getNamespace(), Metadata.uid(cron)).stream()
                        .sorted(Metadata.oldestFirst())
                        .toList();
        this.active = jobs.stream().filter(job -> Jobs.end(job).isEmpty()).toList();
    }

    public static WorkloadPlan plan(CronJob cron, Scene scene) {
        CronJobPlanner planner = new CronJobPlanner(cron, scene);
        if (!Metadata.isDeleting(cron)) {
            planner.decide();
        }
        return planner.plan;
    }

    /** Returns whether the status lacks this run or still lists it as active. */
    static boolean hasNotRecorded(CronJob cron, Job job, Instant now) {
        CronJobStatus status = status(cron);
        Instant known = Metadata.time(status.getLastScheduleTime()).orElse(Instant.MIN);
        return status.getActive().stream().anyMatch(listed -> Metadata.uid(job).equals(listed.getUid()))
                || Jobs.scheduledFor(job)
                        .filter(time -> time.isAfter(known) && isCredible(time, now))
                        .isPresent();
    }

    private void decide() {
        Optional<Instant> lastRun = Stream.concat(
                        Metadata.time(status(cron).getLastScheduleTime()).stream(),
                        jobs.stream().flatMap(job -> Jobs.scheduledFor(job).stream()))
                .filter(time -> isCredible(time, scene.now()))
                .max(Comparator.naturalOrder());
        report(lastRun);
        prune(Jobs.COMPLETE, spec.getSuccessfulJobsHistoryLimit());
        prune(Jobs.FAILED, spec.getFailedJobsHistoryLimit());
        if (Boolean.TRUE.equals(spec.getSuspend())) {
            return;
        }
        String zoneName = Objects.requireNonNullElse(spec.getTimeZone(), "UTC");
        Cron.timeZone(zoneName)
                .ifPresentOrElse(
                        zone -> follow(Cron.parse(spec.getSchedule()), zone, lastRun),
                        () -> plan.tell(
                                Note.warning(
                                        "UnknownTimeZone",
                                        "spec.timeZone is '" + zoneName
                                                + "', which this master does not know; names like Europe/Berlin are accepted")));
    }

    private void follow(Cron times, ZoneId zone, Optional<Instant> lastRun) {
        Instant since = lastRun.orElse(Metadata.created(cron));
        Optional<Instant> due = times.latest(since, scene.now(), zone);
        times.next(due.orElse(since), zone).ifPresent(next -> plan.recheck(Duration.between(scene.now(), next)));
        plan.recheck(MAX_WAIT);
        due.ifPresent(time -> start(time, times.next(since, zone).orElse(time)));
    }

    /**
     * Starts the latest due run.
     *
     * @param firstMissed equals {@code time} unless earlier runs were missed
     */
    private void start(Instant time, Instant firstMissed) {
        Long deadlineSeconds = spec.getStartingDeadlineSeconds();
        if (deadlineSeconds != null && Duration.between(time, scene.now()).toSeconds() > deadlineSeconds) {
            plan.tell(Note.warning(
                    "MissSchedule",
                    "The run of " + time + " was not started within " + deadlineSeconds + " s, and is skipped"));
            return;
        }
        if (!active.isEmpty() && "Forbid".equals(spec.getConcurrencyPolicy())) {
            plan.tell(Note.normal(
                    "JobAlreadyActive",
                    "The run of " + time + " waits for job " + Metadata.name(active.getFirst())
                            + ": concurrencyPolicy is Forbid"));
            return;
        }
        Job job = job(time);
        if (scene.stock()
                .find(Job.class, job.getMetadata().getNamespace(), Metadata.name(job))
                .isPresent()) {
            plan.tell(Note.warning(
                    WorkloadReason.FAILED_CREATE,
                    "The run of " + time + " cannot start while another job has the name " + Metadata.name(job)));
            return;
        }
        if (!scene.refusal().isEmpty()) {
            return;
        }
        if ("Replace".equals(spec.getConcurrencyPolicy())) {
            active.forEach(running -> delete(running, "the next run replaces it"));
        }
        plan.add(
                new Write.Create(job),
                Note.normal(WorkloadReason.SUCCESSFUL_CREATE, "Created job " + Metadata.name(job)));
        if (firstMissed.isBefore(time)) {
            plan.tell(Note.warning(
                    "MissSchedule", "The run of " + time + " replaces all runs that were due since " + firstMissed));
        }
    }

    private Job job(Instant time) {
        ObjectMeta given = Objects.requireNonNullElseGet(spec.getJobTemplate().getMetadata(), ObjectMeta::new);
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(cron.getMetadata().getNamespace())
                .withName(Templates.name(
                        Metadata.name(cron),
                        Long.toString(Duration.between(Instant.EPOCH, time).toMinutes())))
                .addToLabels(given.getLabels())
                .addToAnnotations(given.getAnnotations())
                .addToAnnotations(Jobs.SCHEDULED_FOR, time.toString())
                .withOwnerReferences(Metadata.asController(cron))
                .endMetadata()
                .withSpec(spec.getJobTemplate().getSpec())
                .build();
    }

    private void report(Optional<Instant> lastRun) {
        CronJobStatus before = status(cron);
        Optional<Instant> lastSuccess = Stream.concat(
                        Stream.ofNullable(before.getLastSuccessfulTime()),
                        jobs.stream()
                                .flatMap(job -> Stream.ofNullable(job.getStatus()))
                                .map(JobStatus::getCompletionTime))
                .flatMap(time -> Metadata.time(time).stream())
                .max(Comparator.naturalOrder());
        CronJobStatus status = before.edit()
                .withActive(active.stream()
                        .map(job -> new ObjectReferenceBuilder()
                                .withApiVersion(job.getApiVersion())
                                .withKind(job.getKind())
                                .withNamespace(job.getMetadata().getNamespace())
                                .withName(Metadata.name(job))
                                .withUid(Metadata.uid(job))
                                .build())
                        .toList())
                .withLastScheduleTime(lastRun.map(Instant::toString).orElse(null))
                .withLastSuccessfulTime(lastSuccess.map(Instant::toString).orElse(null))
                .build();
        if (!status.equals(before)) {
            plan.status(cron, cron.edit().withStatus(status).build());
        }
        Set<String> wereActive =
                before.getActive().stream().map(ObjectReference::getUid).collect(Collectors.toSet());
        jobs.stream()
                .filter(job -> wereActive.contains(Metadata.uid(job)))
                .forEach(job -> Jobs.end(job)
                        .ifPresent(end -> plan.tell(Note.normal(
                                "SawCompletedJob",
                                "Saw completed job: " + Metadata.name(job) + ", condition: " + end.getType()))));
    }

    private void prune(String condition, @Nullable Integer limit) {
        List<Job> ended = jobs.stream()
                .filter(job -> Jobs.condition(job, condition).isPresent() && !Metadata.isDeleting(job))
                .toList();
        ended.stream()
                .limit(Math.max(0, ended.size() - Objects.requireNonNullElse(limit, Integer.MAX_VALUE)))
                .forEach(job -> delete(job, "it is beyond the limit of the history"));
    }

    private void delete(Job job, String why) {
        if (!Metadata.isDeleting(job)) {
            plan.add(
                    new Write.Delete(job, Write.Manner.GRACEFULLY),
                    Note.normal(WorkloadReason.SUCCESSFUL_DELETE, "Deleted job " + Metadata.name(job) + ": " + why));
        }
    }

    private static CronJobStatus status(CronJob cron) {
        return Objects.requireNonNullElseGet(cron.getStatus(), CronJobStatus::new);
    }

    private static boolean isCredible(Instant run, Instant now) {
        return run.isBefore(now.plus(CLOCK_ERROR));
    }
}
