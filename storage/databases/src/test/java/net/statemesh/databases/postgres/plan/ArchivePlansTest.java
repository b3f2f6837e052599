// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class ArchivePlansTest {
    private static final long DAY = 86_400_000;
    private static final BaseBackup FIRST = backup(10_000);
    private static final BaseBackup SECOND = backup(50_000);
    private static final BaseBackup AFTER_GAP = backup(200_000);
    private static final List<BaseBackup> ALL = List.of(FIRST, SECOND, AFTER_GAP);
    private static final Coverage BEFORE_GAP = new Coverage(List.of(new Coverage.Span(10_500, 70_000, 90_000)));
    private static final Coverage BOTH = BEFORE_GAP.withGap(150_000).with(new Coverage.Span(150_000, 210_000, 240_000));
    private static final ArchiveState.Destination HERE = new ArchiveState.Destination("here", 15);
    private static final ArchiveState STATE = ArchiveState.NEW
            .directedTo(HERE, 10_500)
            .listed(HERE, List.of(FIRST))
            .archived(BEFORE_GAP.current());

    @Test
    void rangesBeginAtTheOldestBackupOfEachSpan() {
        assertThat(BOTH.ranges(ALL))
                .containsExactly(new Status.Range(13_000, 90_000), new Status.Range(203_000, 240_000));
        assertThat(BOTH.ranges(List.of(SECOND, backup(149_000)))).containsExactly(new Status.Range(53_000, 90_000));
    }

    @Test
    void onlyAnEndedSpanWithoutBackupsHasExpired() {
        assertThat(BOTH.expired(ALL)).isEmpty();
        assertThat(BOTH.expired(List.of(AFTER_GAP))).containsExactly(BEFORE_GAP.current());
        assertThat(BOTH.expired(List.of())).containsExactly(BEFORE_GAP.current());
    }

    @Test
    void exactlyTheOfferedTimesCanBeRestored() {
        for (long time = 0; time < 300_000; time += 500) {
            boolean offered = (time >= 13_000 && time <= 90_000) || (time >= 203_000 && time <= 240_000);
            assertThat(RestorePlan.of(BOTH, ALL, time, DAY))
                    .isInstanceOf(offered ? RestorePlan.Replay.class : RestorePlan.Refuse.class);
        }
    }

    @Test
    void replayStartsAtTheNewestFinishedBackupAndEndsAtAMark() {
        assertThat(RestorePlan.of(BOTH, ALL, 52_500L, DAY))
                .isEqualTo(new RestorePlan.Replay(FIRST, BEFORE_GAP.current(), 52_500, false, 52_500));
        assertThat(RestorePlan.of(BOTH, ALL, 80_000L, DAY))
                .isEqualTo(new RestorePlan.Replay(SECOND, BEFORE_GAP.current(), 70_000, false, 80_000));
        assertThat(RestorePlan.of(BOTH, ALL, null, DAY))
                .isEqualTo(new RestorePlan.Replay(AFTER_GAP, BOTH.current(), 210_000, true, 240_000));
    }

    @Test
    void waitsOnlyForRecentTimes() {
        assertThat(RestorePlan.of(BOTH, ALL, 250_000L, 251_000)).isInstanceOf(RestorePlan.Wait.class);
        assertThat(RestorePlan.of(Coverage.NONE, List.of(FIRST), null, 13_000)).isInstanceOf(RestorePlan.Wait.class);
        assertThat(RestorePlan.of(BOTH, ALL, DAY, 251_000)).isInstanceOf(RestorePlan.Refuse.class);
        assertThat(RestorePlan.of(Coverage.NONE, List.of(), DAY, DAY)).isInstanceOf(RestorePlan.Refuse.class);
    }

    @Test
    void stateBeforeAGapIsNotTheLatest() {
        assertThat(RestorePlan.of(BEFORE_GAP.withGap(150_000), List.of(FIRST), null, DAY))
                .isEqualTo(
                        new RestorePlan.Refuse(
                                "The backups do not cover the latest changes. Choose a time from 1970-01-01T00:00:13Z to 1970-01-01T00:01:30Z."));
    }

    @Test
    void markFromBeforeAGapCoversNothingEvenIfTheClockWentBack() {
        Coverage broken = BEFORE_GAP.withGap(10_500).withGap(10_500);
        assertThat(broken.with(new Coverage.Span(10_500, 99_000, 99_000)).spans())
                .containsExactly(BEFORE_GAP.current(), new Coverage.Span(90_002, 0, 0));
    }

    @Test
    void backsUpOnScheduleOnRequestAndAfterAGap() {
        assertThat(Schedule.backup(policy(null), STATE, DAY)).isEmpty();
        assertThat(Schedule.backup(policy("a"), STATE.backedUp("a"), DAY)).isEmpty();
        assertThat(Schedule.backup(policy(null), STATE, 2 * DAY)).contains(Schedule.BackupType.DIFF);
        assertThat(List.of(
                        Schedule.backup(policy(null), STATE, 4 * DAY),
                        Schedule.backup(policy("a"), STATE, DAY),
                        Schedule.backup(policy(null), STATE.discarded(DAY), DAY),
                        Schedule.backup(policy(null), STATE.listed(HERE, List.of()), DAY),
                        Schedule.backup(
                                policy(null), STATE.directedTo(new ArchiveState.Destination("here", 16), DAY), DAY)))
                .containsOnly(Optional.of(Schedule.BackupType.FULL));
    }

    @Test
    void verifiesSoonAfterTheFirstBackupAndThenOnSchedule() {
        assertThat(Schedule.verifies(policy(null), STATE, 612_000)).isFalse();
        assertThat(Schedule.verifies(policy(null), STATE, 613_000)).isTrue();
        assertThat(Schedule.verifies(policy("a"), STATE.verified("a", DAY), 2 * DAY - 1))
                .isFalse();
        assertThat(Schedule.verifies(policy("a"), STATE.verified("a", DAY), 2 * DAY))
                .isTrue();
        assertThat(Schedule.verifies(policy("b"), STATE.verified("a", DAY), DAY))
                .isTrue();
        assertThat(Schedule.verifies(policy("b"), STATE.discarded(DAY), DAY)).isFalse();
    }

    @Test
    void readsTheFirstFormat() throws IOException {
        assertThat(Json.standard().readValue("""
                {"destination":{"location":"here","majorVersion":15},"prepared":{"location":"here","majorVersion":15},
                 "coverage":{"spans":[{"fromMillis":10500,"markMillis":70000,"toMillis":90000}]},
                 "backups":[{"majorVersion":15,"summary":{"name":"F","full":true,"startedMillis":10000,
                  "finishedMillis":12000,"databaseBytes":9,"storedBytes":3}}],"discardedMillis":0,
                 "done":{"backupRequest":null,"verifyRequest":null,"verifiedMillis":null}}
                """, ArchiveState.class)).isEqualTo(STATE);
    }

    private static BaseBackup backup(long startedMillis) {
        return new BaseBackup(new Status.Backup("F", true, startedMillis, startedMillis + 2000, 9, 3), 15);
    }

    private static Declaration.Backups policy(String request) {
        return new Declaration.Backups(
                new Declaration.Repository("https://s3.test", "r", "b", "f", "k", "s", null, "p"),
                DAY / 1000,
                3,
                DAY / 1000,
                request,
                request,
                null);
    }
}
