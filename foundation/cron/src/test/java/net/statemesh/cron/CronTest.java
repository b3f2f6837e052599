// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */15 * * * *      | UTC              | 2026-01-01T00:00:00Z | 2026-01-01T00:15 2026-01-01T00:30
            50/5 23 * * ?     | UTC              | 2026-01-01T23:50:00Z | 2026-01-01T23:55 2026-01-02T23:50
            0 9 * * MON-fri   | UTC              | 2026-01-02T08:59:59Z | 2026-01-02T09:00 2026-01-05T09:00
            0 0 * * 7         | UTC              | 2026-01-01T00:00:00Z | 2026-01-04T00:00 2026-01-11T00:00
            0 0 * * 1/2       | UTC              | 2026-01-01T00:00:00Z | 2026-01-02T00:00 2026-01-05T00:00
            0 0 13 * fri      | UTC              | 2026-01-08T00:00:00Z | 2026-01-09T00:00 2026-01-13T00:00
            0 0 29 feb *      | UTC              | 2096-03-01T00:00:00Z | 2104-02-29T00:00 2108-02-29T00:00
            @monthly          | Asia/Kolkata     | 2026-01-15T00:00:00Z | 2026-01-31T18:30 2026-02-28T18:30
            @every 1h30m      | UTC              | 2026-01-01T00:10:00Z | 2026-01-01T01:40 2026-01-01T03:10
            30 2 * * *        | Europe/Berlin    | 2026-03-28T12:00:00Z | 2026-03-29T01:00 2026-03-30T00:30
            30 2 * * *        | Europe/Berlin    | 2026-10-24T12:00:00Z | 2026-10-25T00:30 2026-10-26T01:30
            30 * * * *        | Europe/Berlin    | 2026-03-29T00:00:00Z | 2026-03-29T00:30 2026-03-29T01:30
            30 * * * *        | Europe/Berlin    | 2026-10-25T00:00:00Z | 2026-10-25T00:30 2026-10-25T01:30
            @daily            | America/Santiago | 2026-09-05T12:00:00Z | 2026-09-06T04:00 2026-09-07T03:00
            """)
    void isDueOnceAtEachOfItsTimesAlsoWhenClocksChange(String text, String zone, Instant after, String times) {
        Cron cron = Cron.parse(text);
        Instant first = cron.next(after, ZoneId.of(zone)).orElseThrow();
        Instant second = cron.next(first, ZoneId.of(zone)).orElseThrow();
        assertThat(List.of(first, second))
                .isEqualTo(Stream.of(times.split(" ", -1))
                        .map(time -> Instant.parse(time + ":00Z"))
                        .toList());
    }

    @Test
    void dayThatNeverComesHasNoTime() {
        assertThat(Cron.parse("0 0 30 2 *").next(Instant.EPOCH, ZoneOffset.UTC)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''             | it has 0 fields
            0 0 0 * * *    | it has 6 fields
            60 * * * *     | its minute is '60'
            */0 * * * *    | its minute is '*/0'
            1,,2 * * * *   | its minute is '1,,2'
            0 5-1 * * *    | its hour is '5-1'
            0 0 0 * *      | its day of the month is '0'
            0 0 L * *      | its day of the month is 'L'
            0 0 1 foo *    | a name like jan
            0 0 * * 8      | its day of the week is '8'
            @reboot        | not one of @hourly
            @every 0s      | not a duration
            @every soon    | not a duration
            """)
    void refusalNamesThePartThatIsWrong(String text, String words) {
        assertThatIllegalArgumentException().isThrownBy(() -> Cron.parse(text)).withMessageContaining(words);
    }

    @Test
    void timeZonesGoByTheirNamesAlone() {
        assertThat(Cron.timeZone("Europe/Berlin")).isPresent();
        assertThat(List.of("+02:00", "Local", "europe/berlin", ""))
                .allMatch(name -> Cron.timeZone(name).isEmpty());
    }

    @Test
    @Tag("property")
    void latestIsWhereStepsFromTheStartArrive() {
        SplittableRandom random = new SplittableRandom(1);
        List<String> schedules = List.of("30 2 * * *", "*/20 * * * *", "0 0,1,2,3 * * sat,sun", "@every 7h", "@weekly");
        List<String> zones = List.of("UTC", "Europe/Berlin", "Australia/Lord_Howe", "America/Santiago");
        List<String> changes = List.of("03-27", "04-03", "09-04", "10-02", "10-23");
        for (int i = 0; i < 200; i++) {
            Cron cron = Cron.parse(schedules.get(random.nextInt(schedules.size())));
            ZoneId zone = ZoneId.of(zones.get(random.nextInt(zones.size())));
            Instant after = Instant.parse("2026-" + changes.get(random.nextInt(changes.size())) + "T00:00:00Z")
                    .plusSeconds(random.nextInt(86_400));
            Instant until = after.plusSeconds(random.nextInt(3 * 86_400));
            Optional<Instant> last = Stream.iterate(
                            after, time -> cron.next(time, zone).orElseThrow())
                    .skip(1)
                    .takeWhile(time -> !time.isAfter(until))
                    .reduce((_, later) -> later);
            assertThat(cron.latest(after, until, zone))
                    .as("%s in %s", cron, zone)
                    .isEqualTo(last);
        }
    }
}
