// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.plan.workload.job.JobCleanup;
import net.statemesh.zone.plan.workload.job.Jobs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JobPlannerTest {
    static final String TEMPLATE = "template: {spec: {restartPolicy: Never, containers: [{name: main, image: work}]}}";

    private static final String INDEX = "batch.kubernetes.io/job-completion-index";

    private final World world = new World(1);

    private void start(String spec) {
        world.add(Job.class, "work", spec + ", " + TEMPLATE);
        world.settle();
    }

    private JobStatus status() {
        return world.get(Job.class, "work").getStatus();
    }

    private String end() {
        return Jobs.end(world.get(Job.class, "work"))
                .map(end -> end.getType() + " " + end.getReason())
                .orElse("");
    }

    private void finishOne(int exitCode) {
        world.finish(Metadata.name(world.livePods().getFirst()), exitCode);
        world.settle();
    }

    @Test
    @Tag("simulation")
    void everyPodIsCountedOnceWhileMastersDieAndFinishedPodsAreDeleted() {
        for (int seed = 0; seed < 40; seed++) {
            World zone = new World(seed);
            String which = "seed " + seed;
            int completions = 1 + zone.random.nextInt(6);
            int parallelism = 1 + zone.random.nextInt(3);
            boolean indexed = seed % 2 == 1;
            List<Pod> succeeded = new ArrayList<>();
            List<Pod> failed = new ArrayList<>();
            zone.running = pod -> {
                boolean fails = zone.random.nextInt(4) == 0;
                (fails ? failed : succeeded).add(pod);
                zone.finish(Metadata.name(pod), fails ? 1 : 0);
                if (zone.random.nextBoolean()) {
                    zone.api.delete(zone.get(Pod.class, Metadata.name(pod)), false);
                }
            };
            zone.invariant = () -> assertThat(zone.livePods().size()).as(which).isLessThanOrEqualTo(parallelism);
            zone.add(
                    Job.class,
                    "work",
                    "completions: " + completions + ", parallelism: " + parallelism + ", backoffLimit: 100, "
                            + (indexed ? "completionMode: Indexed, " : "")
                            + (seed % 4 == 3 ? "backoffLimitPerIndex: 50, " : "") + TEMPLATE);
            for (int i = 0; i < 100 && Jobs.end(zone.get(Job.class, "work")).isEmpty(); i++) {
                zone.stir(60);
                zone.now = zone.now.plusSeconds(60);
            }

            JobStatus status = zone.get(Job.class, "work").getStatus();
            assertThat(status.getCompletionTime()).as(which).isNotNull();
            assertThat(succeeded).as(which).hasSize(completions);
            assertThat(status.getSucceeded()).as(which).isEqualTo(completions);
            assertThat(Counts.of(status.getFailed())).as(which).isEqualTo(failed.size());
            assertThat(zone.all(Pod.class)).as(which).noneMatch(JobCleanup::isTracked);
            if (indexed) {
                assertThat(succeeded)
                        .as(which)
                        .extracting(pod -> Metadata.labels(pod).get(INDEX))
                        .doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void failuresAreFollowedByGrowingPausesUntilTheLimit() {
        start("completions: 1, parallelism: 1, backoffLimit: 2");
        for (int pauseSeconds : List.of(10, 20)) {
            finishOne(1);
            world.pass(Duration.ofSeconds(pauseSeconds - 1));
            assertThat(world.livePods()).isEmpty();
            world.pass(Duration.ofSeconds(1));
        }
        finishOne(1);

        assertThat(end()).isEqualTo("Failed BackoffLimitExceeded");
        assertThat(status().getFailed()).isEqualTo(3);
    }

    /** kubernetes/kubernetes#109485 and #119159: a Job was called finished while pods kept their finalizers, with more of them than a status holds. */
    @Test
    void failedJobWithMorePodsThanAStatusHoldsCountsAndReleasesAll() {
        start("completions: 520, parallelism: 520, backoffLimit: 0");
        finishOne(1);

        assertThat(end()).isEqualTo("Failed BackoffLimitExceeded");
        assertThat(status().getFailed()).isEqualTo(520);
        assertThat(world.all(Pod.class)).hasSize(1).noneMatch(JobCleanup::isTracked);
    }

    /** k8up-io/k8up#554: the pods of a deleted Job stayed for ever. */
    @Test
    void podsOfADeletedJobGo() {
        start("completions: 2, parallelism: 2");
        world.api.delete(world.get(Job.class, "work"), false);
        world.settle();

        assertThat(world.all(Pod.class)).isEmpty();
    }

    @Test
    void suspensionEndsPodsWithoutCountingThemAndStopsTheDeadline() {
        start("completions: 2, parallelism: 2, backoffLimit: 0, activeDeadlineSeconds: 60");
        world.api.edit(Job.class, "work", job -> job.getSpec().setSuspend(true));
        world.pass(Duration.ofHours(1));
        assertThat(world.all(Pod.class)).isEmpty();
        world.api.edit(Job.class, "work", job -> job.getSpec().setSuspend(false));
        world.settle();
        world.pass(Duration.ofSeconds(59));
        assertThat(world.livePods()).hasSize(2);
        assertThat(status().getFailed()).isNull();

        world.pass(Duration.ofSeconds(1));
        assertThat(end()).isEqualTo("Failed DeadlineExceeded");
        assertThat(world.all(Pod.class)).isEmpty();
    }

    @Test
    void policyIgnoresADeadNodeAndFailsTheJobForAnExitCode() {
        start("""
                completions: 1, parallelism: 1, backoffLimit: 0, podFailurePolicy: {rules: [
                {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: 'True'}]},
                {action: FailJob, onExitCodes: {operator: In, values: [42]}}]}""");
        world.lives.put(world.livePods().getFirst().getSpec().getNodeName(), NodeLife.DEAD);
        world.settle();
        assertThat(world.made(Pod.class)).hasSize(2);
        assertThat(status().getFailed()).isNull();

        finishOne(42);
        assertThat(end()).isEqualTo("Failed PodFailurePolicy");
    }

    @Test
    void jobThatMustNotRunTwiceFailsWithItsNode() {
        start("completions: 1, parallelism: 1, backoffLimit: 0");
        world.lives.put(world.livePods().getFirst().getSpec().getNodeName(), NodeLife.DEAD);
        world.settle();

        assertThat(end()).isEqualTo("Failed BackoffLimitExceeded");
        assertThat(world.made(Pod.class)).hasSize(1);
    }

    @Test
    void eachIndexHasALimitOfItsOwn() {
        world.running = pod ->
                world.finish(Metadata.name(pod), Metadata.labels(pod).get(INDEX).equals("3") ? 1 : 0);
        start("completions: 6, parallelism: 2, completionMode: Indexed, backoffLimitPerIndex: 1");
        world.pass(Duration.ofSeconds(10));

        assertThat(end()).isEqualTo("Failed FailedIndexes");
        assertThat(List.of(status().getCompletedIndexes(), status().getFailedIndexes(), status().getFailed()))
                .isEqualTo(List.of("0-2,4,5", "3", 2));
        assertThat(world.made(Pod.class).getFirst().getSpec().getHostname()).isEqualTo("work-0");
    }

    @Test
    void successPolicyEndsTheOthersWithoutCountingThem() {
        start(
                "completions: 3, parallelism: 3, completionMode: Indexed, successPolicy: {rules: [{succeededIndexes: '0'}]}");
        finishOne(0);

        assertThat(end()).isEqualTo("Complete SuccessPolicy");
        assertThat(status().getFailed()).isNull();
        assertThat(world.livePods()).isEmpty();
    }

    @Test
    void queueIsDoneWhenOneHasSucceededAndAllHaveEndedThenItsTimeToLiveRuns() {
        start("parallelism: 2, ttlSecondsAfterFinished: 30");
        finishOne(0);
        assertThat(end()).isEmpty();
        finishOne(0);
        world.pass(Duration.ofSeconds(29));
        assertThat(end()).isEqualTo("Complete CompletionsReached");
        assertThat(world.made(Pod.class)).hasSize(2);

        world.pass(Duration.ofSeconds(1));
        assertThat(world.all(Job.class)).isEmpty();
        assertThat(world.all(Pod.class)).isEmpty();
    }
}
