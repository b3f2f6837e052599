// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.database.DatabaseStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreTimeTest {
    private static final Instant NOW = Instant.parse("2027-01-31T14:05:00Z");

    @ParameterizedTest
    @CsvSource({
        "10m, 2027-01-31T13:55:00Z",
        "2027-01-31T15:00+01:00, 2027-01-31T14:00:00Z",
        "2027-01-31 14:00:00 UTC, 2027-01-31T14:00:00Z",
        "2027-01-31 09:00:00.123456-05, 2027-01-31T14:00:00.123456Z"
    })
    void acceptsAnAgeOrATimeWithItsOffset(String text, Instant expected) {
        assertThat(RestoreTime.parse(text, NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-31 14:00:00, offset",
        "1400, offset",
        "2026-02-30T10:00Z, offset",
        "2027-01-31T15:00:00Z, future"
    })
    void refusesAnAmbiguousOrFutureTime(String text, String reason) {
        assertThatThrownBy(() -> RestoreTime.parse(text, NOW)).hasMessageContainingAll(text, reason);
    }

    @ParameterizedTest
    @CsvSource({"10:00:00, false", "10:00:01, true", "11:30:00, false", "12:00:00, true", "13:01:00, true"})
    void timeBeforeTheBackupsOrInAGapIsNotCovered(String time, boolean expected) {
        List<DatabaseStatus.Window> windows = List.of(
                new DatabaseStatus.Window("2027-01-01T10:00:00.5Z", "2027-01-01T11:00:00Z"),
                new DatabaseStatus.Window("2027-01-01T12:00:00Z", "2027-01-01T13:00:00Z"));

        assertThat(RestoreTime.isCovered(Instant.parse("2027-01-01T" + time + "Z"), windows))
                .isEqualTo(expected);
    }

    @Test
    void volumeGetsItsLastBackupUpToTheTime() {
        List<String> names = List.of("20270130T140500Z-pvc-1", "20270131T140500Z-pvc-1");

        assertThat(RestoreTime.backupAt(NOW, names)).contains(names.getLast());
        assertThat(RestoreTime.backupAt(NOW.minusSeconds(1), names)).contains(names.getFirst());
        assertThat(RestoreTime.backupAt(NOW.minus(Duration.ofDays(2)), names)).isEmpty();
    }
}
