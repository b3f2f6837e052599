// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.api.volume.VolumeStatus.BackupProgress;
import net.statemesh.volumes.backup.S3TestServer.Fault;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verification, retention and disaster recovery, against an S3 server. */
class BackupRunTest {
    private static final BackupKey KEY = new BackupKey("words", new byte[16]);
    private static final Fault DENIED = new Fault.Refuse(403, "AccessDenied");

    @AutoClose
    private final S3TestServer store = new S3TestServer();

    private final Set<String> volumesInZone = new HashSet<>();
    private final Set<String> beingRestored = new HashSet<>();
    private final List<BackupProgress> progress = new ArrayList<>();
    private BackupFolder folder;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int keep = 3;

    @BeforeEach
    void connect() throws IOException {
        folder = new BackupFolder(store.bucket(S3TestServer.ACCESS), KEY);
    }

    private BackupRun.Result backUp(String text) throws IOException {
        return backUp("one", new Letters(text), null);
    }

    /** A day after the last one. The volume {@code one} is called {@code one-data}. */
    private BackupRun.Result backUp(String volume, Letters content, RestoreStatus restore) throws IOException {
        now = now.plus(Duration.ofDays(1));
        Backups.Order order = new Backups.Order(
                "default",
                volume,
                new VolumeSpec.Backup(store.url(), keep, ""),
                () -> "",
                () -> null,
                beingRestored::contains,
                new Backups.Details(volume + "-data", "fast", restore, volumesInZone::contains));
        return new BackupRun(folder, order, progress::add).run(content, content.text()::charAt, now);
    }

    private RestoreStatus restoreOf(String backup, long missingBytes) {
        return new RestoreStatus(
                store.url() + "#" + backup, keep, "", now.toString(), now.toString(), 0, 0, missingBytes, List.of());
    }

    private String newest() throws IOException {
        return folder.history().choose("", "", "").name();
    }

    private String content(String backup) throws IOException {
        BackupFolder.Index index = folder.index(backup).orElseThrow();
        StringBuilder text = new StringBuilder();
        for (BackupFolder.Part part : index.extents().values()) {
            text.append(
                    folder.extent(part.object()).map(clear -> (char) clear[0]).orElse('?'));
        }
        return text.toString();
    }

    /** longhorn/longhorn#2912: an interrupted backup was offered for a restore. */
    @Test
    void failedAttemptsAreNeitherRestoredNorCounted() throws IOException {
        String first = backUp("a").name();
        store.always(request -> request.is("GET", "extents/"), new Fault.Refuse(500, "InternalError"));
        for (String text : List.of("b", "c", "d")) {
            assertThatThrownBy(() -> backUp(text)).hasMessageContaining("InternalError");
        }
        assertThat(newest()).isEqualTo(first);

        store.recover();
        BackupRun.Result second = backUp("e");
        assertThat(second.names()).containsExactly(first, second.name()).isEqualTo(store.names("backups/"));
        assertThat(store.names("extents/")).hasSize(2);
        assertThat(content(first)).isEqualTo("a");
    }

    @Test
    void backupWhoseIndexIsNotStoredGetsNoMark() throws IOException {
        String first = backUp("a").name();
        store.always(request -> request.is("GET", "backups/20260103"), new Fault.Respond("junk"));

        assertThatThrownBy(() -> backUp("b")).hasMessageContaining("does not return it intact");

        Repository.Choice choice = folder.history().choose("", "", "");
        assertThat(choice.name()).isEqualTo(first);
        assertThat(choice.warning()).contains("20260103", "skipped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"junk", "{}"})
    void unparsableIndexOrMarkCountsAsCorrupt(String text) throws IOException {
        byte[] junk = text.getBytes(StandardCharsets.UTF_8);
        String first = backUp("a").name();
        folder.put("backups/" + first, junk);
        assertThat(content(first)).isEqualTo("a");
        folder.put("duplicates/" + first, junk);
        folder.put("verified/" + first, junk);

        BackupRun.Result second = backUp("b");

        assertThat(content(second.name())).isEqualTo("b");
        assertThat(second.warning()).contains(first, "corrupt");
        assertThat(store.names("extents/")).hasSize(2);
    }

    @Test
    void markOfAnotherBackupDoesNotCount() throws IOException {
        String first = backUp("a").name();
        String second = backUp("b").name();
        store.objects.put("verified/" + second, store.objects.get("verified/" + first));

        assertThat(newest()).isEqualTo(first);
    }

    /**
     * longhorn/longhorn#1385 and kopia/kopia#3492: later backups inherited a corrupt or deleted object. velero-io/velero#9656: a full bucket left objects of
     * zero bytes.
     */
    @Test
    void incrementUploadsWhatChangedAndRepairsWhatTheBucketDamaged() throws IOException {
        String first = backUp("abc dd").name();
        List<String> objects = store.names("extents/");
        store.objects.remove("extents/" + objects.get(0));
        store.objects.put("extents/" + objects.get(1), new byte[0]);
        store.objects.get("extents/" + objects.get(2))[20]++;
        assertThat(content(backUp("abc dd").name())).isEqualTo("abcdd");
        assertThat(content(first)).isEqualTo("abcdd");

        Letters changed = new Letters("axc dd");
        backUp("one", changed, null);
        assertThat(changed.reads()).hasValue(1);
        assertThat(progress).contains(new BackupProgress("verifying", 4 << 20, 4 << 20));
    }

    /** kopia/kopia#5509: a refused deletion failed the backup. */
    @Test
    void keyThatCannotDeleteMakesBackupsWithAWarning() throws IOException {
        keep = 1;
        String first = backUp("a").name();
        store.always(request -> request.is("DELETE", ""), DENIED);

        BackupRun.Result second = backUp("b");
        assertThat(second.warning()).contains("not deleted", "AccessDenied");
        assertThat(second.names()).containsExactly(first, second.name());
        assertThat(content(first)).isEqualTo("a");

        store.always(request -> request.is("DELETE", "") && request.name().endsWith(first), DENIED);
        BackupRun.Result third = backUp("c");
        assertThat(third.names()).containsExactly(first, third.name());
        assertThat(content(first)).isEqualTo("a");
        assertThat(store.names("extents/")).hasSize(2);
    }

    /** juicedata/juicefs#6479: an error while listing deleted live objects. */
    @Test
    void pruningDeletesNothingUnlessItKnowsWhatIsInUse() throws IOException {
        keep = 1;
        String other = backUp("other", new Letters("z"), null).name();
        backUp("a");
        store.objects.put("extents/notes.txt", new byte[1]);
        store.always(request -> request.is("GET", "") && request.name().endsWith(other), new Fault.Respond("junk"));
        assertThat(backUp("b").warning()).contains("index of the backup " + other);

        store.always(
                request -> request.is("LIST", "backups/") || request.is("LIST", "verified/"),
                new Fault.Respond("<ListBucketResult></ListBucketResult>"));
        assertThat(backUp("c").warning()).contains("listing omits");
        assertThat(store.requests).noneMatch(request -> request.is("DELETE", ""));

        store.recover();
        assertThat(backUp("d").names()).hasSize(1);
        assertThat(content(other)).isEqualTo("z");
        assertThat(store.names("extents/")).hasSize(3).contains("notes.txt");
    }

    /** restic/restic#3486: a backup that may have overlapped a prune had lost data. */
    @Test
    void extentsThatAnotherWriterPrunesMeanwhileAreUploadedAgain() throws IOException {
        store.rule(request -> {
            if (request.is("PUT", "backups/")) {
                store.objects.keySet().removeIf(name -> name.startsWith("extents/"));
            }
            return Fault.NONE;
        });

        assertThat(content(backUp("ab").name())).isEqualTo("ab");
    }

    /** longhorn/longhorn#1262: a backup was deleted while it was being restored. */
    @Test
    void backupThatIsBeingRestoredStaysAndItsLossesAreReported() throws IOException {
        keep = 1;
        String first = backUp("a").name();
        beingRestored.add(first);
        assertThat(backUp("b").names()).contains(first);
        assertThat(content(first)).isEqualTo("a");

        store.objects.keySet().removeIf(name -> name.startsWith("extents/"));
        assertThat(backUp("b").warning()).contains("lost objects", first);
    }

    @Test
    void wrongClockNeitherHidesNewBackupsNorStopsThem() throws IOException {
        keep = 2;
        Instant right = now;
        now = Instant.parse("2099-01-01T00:00:00Z");
        backUp("a");
        VolumeStatus.Backup last = new VolumeStatus.Backup("url", "", now.toString(), "", List.of(), 0, "");
        VolumeSpec.Backup wanted = new VolumeSpec.Backup("url", keep, "");
        assertThat(Backups.isDue(wanted, last, now.plusSeconds(3600))).isFalse();
        assertThat(Backups.isDue(wanted, last, right)).isTrue();

        now = right;
        String second = backUp("b").name();
        assertThat(newest()).isEqualTo(second);
        now = right;
        BackupRun.Result inTheSameSecond = backUp("c");
        assertThat(inTheSameSecond.names()).containsExactly(second, inTheSameSecond.name());
    }

    @Test
    void restoredVolumeContinuesTheBackupsOfTheLostOne() throws IOException {
        backUp("a");
        String last = backUp("b").name();
        assertThat(folder.history().choose("", "", "")).isEqualTo(new Repository.Choice(last, "fast", 3, ""));

        String afterFirstDisaster =
                backUp("two", new Letters("c"), restoreOf(last, 0)).name();
        assertThat(newest()).isEqualTo(afterFirstDisaster);
        BackupRun.Result afterSecond = backUp("three", new Letters("d"), restoreOf(afterFirstDisaster, 0));

        assertThat(newest()).isEqualTo(afterSecond.name());
        assertThat(store.names("backups/"))
                .containsExactly(last, afterFirstDisaster, afterSecond.name())
                .isEqualTo(afterSecond.names());
    }

    @Test
    void drillsEmptyVolumesAndPartialRestoresDeleteNoBackupOfAnotherVolume() throws IOException {
        keep = 1;
        String original = backUp("a").name();
        backUp("empty", new Letters(" "), null);
        backUp("partial", new Letters("p"), restoreOf(original, 1 << 20));
        volumesInZone.add("one");
        backUp("drill", new Letters("d"), restoreOf(original, 0));
        assertThat(content(original)).isEqualTo("a");

        volumesInZone.clear();
        RestoreStatus inAnotherZone = restoreOf(original, 0);
        String later = backUp("b").name();
        backUp("elsewhere", new Letters("e"), inAnotherZone);
        assertThat(content(later)).isEqualTo("b");

        BackupHistory history = folder.history();
        assertThatThrownBy(() -> history.choose("", "", "again"))
                .hasMessageContainingAll("--volume", later + " (one-data)", "(drill-data)");
        assertThat(history.choose("", "one-data", "again").name()).isEqualTo(later);
        assertThat(history.choose("", "", "one-data").name()).isEqualTo(later);
        assertThatThrownBy(() -> history.choose("2025", "", "")).hasMessageContainingAll("--at '2025'", later);
    }
}
