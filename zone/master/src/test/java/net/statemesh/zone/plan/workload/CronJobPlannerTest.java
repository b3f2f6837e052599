// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.zone.plan.workload.job.Jobs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronJobPlannerTest {
    private static final String JOB =
            "jobTemplate: {spec: {completions: 1, parallelism: 1, " + JobPlannerTest.TEMPLATE + "}}";

    private final World world = new World(1);

    private static List<String> runs(World world) {
        return world.made(Job.class).stream()
                .map(job -> Jobs.scheduledFor(job).orElseThrow().toString())
                .toList();
    }

    private void schedule(String spec) {
        world.add(CronJob.class, "tick", spec + ", " + JOB);
        world.settle();
    }

    private void passMinutes(int minutes, int times) {
        for (int i = 0; i < times; i++) {
            world.pass(Duration.ofMinutes(minutes));
        }
    }

    @Test
    @Tag("simulation")
    void eachTimeRunsOnceWhileMastersDieJobsVanishAndTheClockIsSetBack() {
        for (int seed = 0; seed < 15; seed++) {
            World zone = new World(seed);
            Instant start = zone.now;
            zone.running = pod -> zone.finish(Metadata.name(pod), 0);
            zone.add(
                    CronJob.class,
                    "tick",
                    "schedule: '*/10 * * * *', successfulJobsHistoryLimit: 0, "
                            + (seed % 2 == 0
                                    ? JOB
                                    : JOB.replace("completions", "ttlSecondsAfterFinished: 0, completions")));
            List<String> expected = new ArrayList<>();
            for (int run = 1; run <= 5; run++) {
                Instant due = start.plus(Duration.ofMinutes(10L * run));
                expected.add(due.toString());
                zone.now = due;
                zone.stir(zone.random.nextInt(120));
                zone.now = due.minusSeconds(zone.random.nextInt(3600));
                zone.stir(zone.random.nextInt(60));
                zone.now = due.plusSeconds(30);
                zone.settle();
            }

            assertThat(runs(zone)).as("seed " + seed).isEqualTo(expected);
            assertThat(zone.all(Job.class)).as("seed " + seed).isEmpty();
        }
    }

    /** kubernetes/kubernetes#121594: it ran twice when winter time came. */
    @Test
    void nightlyRunHappensOnceWhenClocksGoBack() {
        world.now = Instant.parse("2030-10-26T22:00:00Z");
        schedule("schedule: '0 2 * * *', timeZone: Europe/Berlin");
        passMinutes(20, 18);

        assertThat(runs(world)).containsExactly("2030-10-27T00:00:00Z");
    }

    @Test
    void nightlyRunHappensThoughItsHourIsLeftOut() {
        world.now = Instant.parse("2030-03-30T22:00:00Z");
        schedule("schedule: '30 2 * * *', timeZone: Europe/Berlin");
        passMinutes(20, 18);

        assertThat(runs(world)).singleElement().asString().startsWith("2030-03-31T01:");
    }

    @Test
    void afterALongAbsenceTheLastRunIsMadeUpForAndTheOthersAreTold() {
        schedule("schedule: '* * * * *'");
        world.pass(Duration.ofDays(400).plusSeconds(30));

        assertThat(runs(world)).containsExactly("2031-02-05T00:00:00Z");
        assertThat(world.reasons()).contains("MissSchedule");
    }

    @Test
    void clockThatWasYearsAheadHoldsUpNoRun() {
        schedule("schedule: '@hourly'");
        world.pass(Duration.ofDays(3650));
        world.pass(Duration.ofDays(-3650).plusHours(1));

        assertThat(runs(world)).hasSize(2).endsWith("2030-01-01T01:00:00Z");
    }

    @Test
    void runThatIsTooLateIsLeftOut() {
        schedule("schedule: '@hourly', startingDeadlineSeconds: 60");
        world.pass(Duration.ofMinutes(62));
        assertThat(world.reasons()).contains("MissSchedule");
        world.pass(Duration.ofMinutes(59));

        assertThat(runs(world)).containsExactly("2030-01-01T02:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({"Allow, 3, 3", "Forbid, 1, 1", "Replace, 3, 1"})
    void runsThatOverlapFollowThePolicy(String policy, int made, int active) {
        schedule("schedule: '* * * * *', concurrencyPolicy: " + policy);
        passMinutes(1, 3);

        assertThat(runs(world)).hasSize(made);
        assertThat(world.get(CronJob.class, "tick").getStatus().getActive()).hasSize(active);
    }

    @Test
    void historyKeepsTheNewestAndSuspensionStartsNothing() {
        world.running = pod -> world.finish(Metadata.name(pod), 0);
        schedule("schedule: '* * * * *', successfulJobsHistoryLimit: 2");
        passMinutes(1, 4);
        world.api.edit(CronJob.class, "tick", cron -> cron.getSpec().setSuspend(true));
        passMinutes(1, 2);

        assertThat(world.all(Job.class))
                .extracting(job -> Jobs.scheduledFor(job).orElseThrow().toString())
                .containsExactly("2030-01-01T00:03:00Z", "2030-01-01T00:04:00Z");
        assertThat(world.get(CronJob.class, "tick").getStatus().getLastSuccessfulTime())
                .isEqualTo("2030-01-01T00:04:00Z");
    }
}
