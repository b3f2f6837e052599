// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static net.statemesh.files.Samples.assertFails;
import static net.statemesh.files.Samples.noise;
import static net.statemesh.files.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.FsckReport;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.BackupName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compaction, fsck, garbage collection and rebuilds. */
class MaintenanceTest {
    @TempDir
    Path folder;

    @AutoClose
    final InProcessService service = new InProcessService();

    private final MemoryBucket bucket = service.bucket;
    private TestClient client;

    MaintenanceTest() throws IOException {}

    @BeforeEach
    void connect() throws Exception {
        client = service.connect(folder.resolve("one"));
    }

    @Test
    void smallFilesShareOneObjectAndNothingIsStoredInTheClear() throws Exception {
        for (int i = 0; i < 20; i++) {
            client.write("confidential-" + i, 0, text("confidential " + i));
        }
        assertThat(bucket.dataObjects()).isEmpty();

        service.admin.backUp();

        assertThat(bucket.dataObjects()).hasSize(1);
        assertThat(service.admin.status().stagedBytes()).isZero();
        assertThat(bucket.objects)
                .allSatisfy((name, content) ->
                        assertThat(name + new String(content, ISO_8859_1)).doesNotContain("confidential"));
        assertThat(service.connect(folder.resolve("two")).read("confidential-7"))
                .isEqualTo(text("confidential 7"));
    }

    @Test
    void compressibleDataTakesLessSpace() {
        client.write("log", 0, text("the same line\n".repeat(100_000)));

        assertThat(bucket.objects.get(bucket.dataObjects().getFirst())).hasSizeLessThan(10_000);
    }

    @Test
    void fsckNamesThePathsOfMissingAndDamagedData() throws Exception {
        client.mkdir("folder");
        client.write("folder/missing", 0, noise(200_000));
        bucket.objects.remove(bucket.dataObjects().getFirst());
        client.write("damaged", 0, noise(200_000));
        requireNonNull(bucket.objects.get(bucket.dataObjects().getFirst()))[1000] ^= 1;
        client.write("intact", 0, noise(200_000));

        assertThat(service.admin.fsck("/", false, false).problems())
                .extracting(FsckReport.Problem::path)
                .containsExactly("/folder/missing");
        assertThat(service.problems())
                .extracting(FsckReport.Problem::path)
                .containsExactlyInAnyOrder("/folder/missing", "/damaged");
        assertThat(service.admin.fsck("/intact", true, false).problems()).isEmpty();
        assertFails(FilesErrors.CONFIG, "/absent does not exist", () -> service.admin.fsck("/absent", false, false));
        TestClient reader = service.connect(folder.resolve("two"));
        assertFails(Errno.EIO, () -> reader.read("damaged"));
        assertFails(Errno.EIO, () -> reader.read("folder/missing"));
    }

    @Test
    void fsckRepairsCounters() {
        client.write("file", 0, noise(100));
        service.engine.run(tx -> tx.setTotals(tx.totals().plus(7, 1, 0, 0)));

        assertThat(service.admin.fsck("/", false, true).repaired()).isTrue();

        assertThat(service.admin.status().usedBytes()).isEqualTo(100);
        assertThat(service.problems()).isEmpty();
    }

    @Test
    void gcDeletesOnlyOwnDeadObjectsAfterTwoRuns() {
        bucket.objects.put("data/report.pdf", noise(10));
        client.write("file", 0, noise(200_000));
        client.write("file", 0, noise(200_001));
        awaitNextMillisecond();

        assertThat(service.admin.gc(false, Duration.ZERO).waitingObjects()).isEqualTo(1);
        assertThat(service.admin.gc(false, FileSystemAdmin.DEFAULT_GRACE).deletedObjects())
                .isZero();
        assertThat(service.admin.gc(true, Duration.ZERO).deletedObjects()).isEqualTo(1);
        assertThat(bucket.dataObjects()).hasSize(3);

        assertThat(service.admin.gc(false, Duration.ZERO).deletedObjects()).isEqualTo(1);
        assertThat(bucket.dataObjects()).hasSize(2).contains("data/report.pdf");
        assertThat(service.problems()).isEmpty();
    }

    @Test
    @Tag("acceptance")
    void gcOfALargeBucketTakesSeveralPassesAndVisitsEachObjectOnce() {
        IntStream.range(0, 450_000).forEach(i -> bucket.objects.put("data/foreign-" + i, new byte[0]));
        IntStream.range(0, 256)
                .forEach(i -> bucket.objects.put(new ObjectId(1, (long) i << 56).objectName(), new byte[1]));
        IntStream.range(0, 20).forEach(i -> client.write("live-" + i, 0, noise(200_000)));

        assertThat(service.admin.gc(false, Duration.ZERO).waitingObjects()).isEqualTo(256);
        assertThat(service.admin.gc(false, Duration.ZERO).deletedObjects()).isEqualTo(256);

        assertThat(bucket.dataObjects().size()).isEqualTo(450_020);
        assertThat(service.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"list data/", "list metadata/", "put metadata/"})
    void gcDeletesNothingAfterAnError(String request) {
        client.write("file", 0, noise(200_000));
        client.write("file", 0, noise(200_001));
        awaitNextMillisecond();
        service.admin.gc(false, Duration.ZERO);
        client.mkdir("not-backed-up");
        bucket.failing = sent -> sent.startsWith(request);

        assertFails(FilesErrors.MAINTENANCE, request, () -> service.admin.gc(false, Duration.ZERO));

        assertThat(bucket.dataObjects()).hasSize(2);
    }

    @Test
    void uploadThatGcDeletedBeforeItsCommitIsRepeated() throws Exception {
        TestClient.OpenFile file = client.open("file");
        file.write(0, noise(200_000));
        client.relay.cut();
        CompletableFuture<?> closed = CompletableFuture.runAsync(file::close);
        await().pollInterval(Duration.ofMillis(20)).until(() -> service.collectGarbage() == 1);

        client.relay.restore();

        closed.get(1, TimeUnit.MINUTES);
        assertThat(service.problems()).isEmpty();
        assertThat(service.connect(folder.resolve("two")).read("file")).isEqualTo(noise(200_000));
    }

    @Test
    void deletedFileKeepsItsDataUntilItIsClosed() throws Exception {
        TestClient other = service.connect(folder.resolve("two"));
        client.write("open", 0, noise(200_000));
        client.write("closed", 0, noise(200_001));
        TestClient.OpenFile file = other.open("open");
        client.remove("open");
        client.remove("closed");

        await().pollInterval(Duration.ofMillis(50))
                .until(() -> service.admin.gc(false, Duration.ZERO).deletedObjects() == 1);

        assertThat(file.read()).isEqualTo(noise(200_000));
        file.close();
        await().pollInterval(Duration.ofMillis(50))
                .until(() -> service.admin.gc(false, Duration.ZERO).objects() == 0);
    }

    @Test
    void rebuildTakesTheBucketOverAndTheOldServiceDeletesNothing() throws Exception {
        client.write("old", 0, text("backed up"));
        service.admin.backUp();
        InProcessService rebuilt = service.rebuild();
        TestClient successor = rebuilt.connect(folder.resolve("two"));
        successor.write("new", 0, noise(200_000));

        assertFails(Errno.EIO, service::collectGarbage);

        assertThat(service.superseded.join().code()).isEqualTo(FilesErrors.NEEDS_REBUILD);
        assertThat(successor.read("old")).isEqualTo(text("backed up"));
        assertThat(rebuilt.problems()).isEmpty();
    }

    @Test
    void emptyServiceRefusesAUsedFolderUnlessItMayRebuild() {
        assertFails(
                FilesErrors.NEEDS_REBUILD,
                "already holds a file system",
                () -> new InProcessService(bucket, InProcessService.KEYS, false).close());
    }

    @Test
    void rebuildRefusesAnIncompleteBackupAndTheNextBackupReplacesIt() throws Exception {
        client.mkdir("first");
        service.admin.backUp();
        client.mkdir("second");
        service.admin.backUp();
        BackupName.list(bucket).get(1).delete(bucket);

        assertFails(FilesErrors.DAMAGED_BACKUP, "is missing", service::rebuild);

        service.admin.backUp();
        assertThat(service.rebuild().connect(folder.resolve("two")).describe(""))
                .containsExactly("/", "first/", "second/");
    }

    @Test
    void nextBackupReplacesOneWhosePartWasDeleted() throws Exception {
        client.mkdir("kept");
        service.admin.backUp();
        bucket.objects.remove(bucket.objects.lastKey());

        service.admin.backUp();

        assertThat(service.rebuild().connect(folder.resolve("two")).describe(""))
                .containsExactly("/", "kept/");
    }

    /** An object is dead only if it is older than the run. */
    private static void awaitNextMillisecond() {
        long now = System.currentTimeMillis();
        await().pollInterval(Duration.ofMillis(2)).until(() -> System.currentTimeMillis() > now + 1);
    }
}
