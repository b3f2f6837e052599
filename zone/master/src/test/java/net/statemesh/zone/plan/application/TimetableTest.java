// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import net.statemesh.api.application.Schedule;
import net.statemesh.api.application.Task;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunPhase;
import net.statemesh.zone.plan.run.RunRetention;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TimetableTest {
    private final Fixture zone = new Fixture(1);

    private void schedule(String cron) {
        zone.spec(zone.application.getSpec().toBuilder()
                .schedules(List.of(new Schedule("report", cron, "UTC", Task.of("report"))))
                .build());
        for (int i = 0; i < 3; i++) {
            zone.step();
            zone.allReady();
        }
    }

    private Plan at(String time) {
        zone.now = Instant.parse("2026-01-01T" + time + "Z");
        return zone.step();
    }

    private List<String> names() {
        return zone.runs.stream()
                .map(run -> run.getMetadata().getName().replace("shop-x7k2p-report-20260101-", ""))
                .toList();
    }

    @Test
    void runIsMadeWhenItIsDueAndOnce() {
        schedule("30 3 * * *");
        assertThat(at("03:29:50").recheckAfter()).hasSeconds(10);
        assertThat(names()).isEmpty();
        at("03:30:00");
        zone.endRun(RunPhase.FAILED);
        at("03:30:20");
        assertThat(names()).containsExactly("0330");
    }

    @Test
    void ofTheTimesThatPassedUnseenTheLastIsMadeUpFor() {
        schedule("* * * * *");
        at("09:15:30");
        assertThat(names()).containsExactly("0915");
    }

    @Test
    void nextRunWaitsForTheOneBefore() {
        schedule("* * * * *");
        at("00:01:00");
        at("00:03:00");
        zone.endRun(RunPhase.SUCCEEDED);
        at("00:03:10");
        assertThat(names()).containsExactly("0001", "0003");
    }

    @Test
    void changedTimesBeginAtTheChangeAndADeployDropsNothing() {
        schedule("0 9 * * *");
        at("05:00:00");
        schedule("0 3,6 * * *");
        assertThat(names()).isEmpty();
        zone.now = Instant.parse("2026-01-01T06:00:01Z");
        zone.spec(zone.application.getSpec().toBuilder()
                .containers(List.of(Fixture.WEB.withImage("shop:2")))
                .build());
        zone.step();
        assertThat(names()).containsExactly("0600");
        assertThat(zone.runs.getLast().getSpec().release())
                .as("the one that serves")
                .isEqualTo(2);
    }

    @Test
    void applicationWithoutReplicasHasItsSchedulesAndAStoppedOneHasNot() {
        zone.spec(zone.application.getSpec().toBuilder().replicas(0).build());
        schedule("@hourly");
        at("01:00:00");
        zone.endRun(RunPhase.SUCCEEDED);
        zone.spec(zone.application.getSpec().toBuilder().stopped(true).build());
        at("02:00:00");
        assertThat(names()).containsExactly("0100");
    }

    @Test
    @Tag("simulation")
    @Tag("slow")
    void clockThatJumpsAndRunsThatAreForgottenDoubleNothing() {
        schedule("*/5 * * * *");
        SplittableRandom random = new SplittableRandom(7);
        List<Long> made = new ArrayList<>();
        Instant latest = zone.now;
        for (int i = 0; i < 2_000; i++) {
            zone.now = zone.now.plusSeconds(random.nextInt(50) == 0 ? -random.nextInt(3_600) : random.nextInt(200));
            latest = zone.now.isAfter(latest) ? zone.now : latest;
            for (Run run : zone.step().runs()) {
                made.add(run.getSpec().dueEpochSecond());
                run.getMetadata().setCreationTimestamp(zone.now.toString());
                zone.endRun(RunPhase.SUCCEEDED);
            }
            zone.runs.removeAll(RunRetention.surplus(zone.runs, zone.now));
        }
        assertThat(made)
                .isEqualTo(LongStream.iterate(Fixture.T0.getEpochSecond() + 300, due -> due + 300)
                        .limit(Duration.between(Fixture.T0, latest).toSeconds() / 300)
                        .boxed()
                        .toList());
        assertThat(zone.runs).hasSizeLessThan(25);
    }
}
