// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.Schedule;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunSpec;
import net.statemesh.cron.Cron;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled runs of an application that are due. The only state is each schedule's newest run, and a run's name
 * contains its minute, so two masters, a restart or a clock step cannot duplicate one. Only the latest missed time is
 * caught up, once the previous run has finished.
 *
 * @param recheckAfter null if there are no schedules
 */
record Timetable(List<Run> due, @Nullable Duration recheckAfter) {
    static final Timetable NONE = new Timetable(List.of(), null);

    /** Delays use the monotonic clock, but the wall clock may jump. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Evaluates the schedules of the given release. */
    static Timetable of(Observation seen, Release release) {
        List<Run> due = new ArrayList<>();
        Instant recheck = seen.now().plus(LONGEST_WAIT);
        List<Schedule> schedules = release.getSpec().template().schedules();
        for (Schedule schedule : schedules) {
            List<Run> runs = seen.runs().stream()
                    .filter(run ->
                            RunSpec.causeOf(schedule).equals(run.getSpec().cause()))
                    .toList();
            Cron cron = Cron.parse(schedule.cron());
            ZoneId zone = ZoneId.of(schedule.timeZone());
            Instant done = Stream.concat(Stream.of(begin(seen, release, schedule)), dueTimes(runs))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            Optional<Instant> latest = cron.latest(done, seen.now(), zone);
            if (runs.stream().allMatch(run -> run.state().phase().isOver())) {
                latest.ifPresent(time -> due.add(run(seen, release, schedule, time)));
            }
            recheck = cron.next(latest.orElse(done), zone)
                    .filter(recheck::isAfter)
                    .orElse(recheck);
        }
        return schedules.isEmpty() ? NONE : new Timetable(List.copyOf(due), Duration.between(seen.now(), recheck));
    }

    private static Stream<Instant> dueTimes(List<Run> runs) {
        return runs.stream()
                .map(run -> run.getSpec().dueEpochSecond())
                .filter(Objects::nonNull)
                .map(Instant::ofEpochSecond);
    }

    /**
     * Returns since when the schedule's times have been unchanged, so that a deploy neither adds nor drops missed runs.
     */
    private static Instant begin(Observation seen, Release release, Schedule schedule) {
        Release first = new ReleaseHistory(seen.releases())
                .all().reversed().stream()
                        .filter(other ->
                                other.getSpec().number() <= release.getSpec().number())
                        .takeWhile(other ->
                                other.getSpec().template().schedules().stream().anyMatch(schedule::hasTimesOf))
                        .reduce(release, (_, earlier) -> earlier);
        return Instant.parse(first.getMetadata().getCreationTimestamp());
    }

    private static Run run(Observation seen, Release release, Schedule schedule, Instant time) {
        Run run = new Run();
        run.setMetadata(
                ApplicationParts.metadata(seen.application(), seen.id(), schedule.name() + "-" + MINUTE.format(time))
                        .build());
        run.setSpec(RunSpec.of(
                release.getSpec().application(),
                release.getSpec().number(),
                schedule.run(),
                RunSpec.causeOf(schedule),
                time));
        return run;
    }
}
