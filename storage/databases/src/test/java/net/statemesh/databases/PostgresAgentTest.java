// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.postgres.plan.Space;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the agent with the machine's PostgreSQL and pgBackRest. */
@Tag("acceptance")
class PostgresAgentTest {
    private static final String ROWS = "SELECT string_agg(n::text, ',' ORDER BY n) FROM t";
    private static final Declaration.Login SECOND = new Declaration.Login("app_b", "-second.password~");

    @TempDir
    Path folder;

    private final Parts parts = new Parts();
    private TestBucket bucket;
    private TestPod pod;

    @BeforeEach
    void create() throws Exception {
        TestPod.run("chmod", "755", folder);
        bucket = parts.keep(new TestBucket(folder.resolve("bucket")));
        pod = parts.keep(new TestPod(folder.resolve("pod")));
    }

    @AfterEach
    void remove() {
        parts.close();
    }

    @Test
    void keepsCommitsThroughCrashesAndRotatesLogins() throws Exception {
        pod.initialized = true;
        pod.start().declare().until(status -> status.message().contains("no longer has"));
        pod.initialized = false;
        pod.declare().until(_ -> Files.exists(pod.data.resolve("postgres/draft/global")));
        pod.cutPower();
        pod.start().ready();
        pod.sql("CREATE EXTENSION pgcrypto; CREATE TABLE t AS SELECT 1 n");
        assertThat(pod.sql("SELECT current_user, current_setting('data_checksums'), current_setting('shared_buffers')"))
                .isEqualTo("app|on|40MB");
        assertThatThrownBy(() -> pod.sql("CREATE EXTENSION file_fdw")).hasMessageContaining("superuser");

        pod.logins = List.of(TestPod.FIRST, SECOND);
        pod.declare().ready();
        pod.sql(TestPod.FIRST, "INSERT INTO t VALUES (2)");
        pod.logins = List.of(SECOND);
        pod.declare().ready();
        assertThatThrownBy(() -> pod.sql(TestPod.FIRST, ROWS)).hasMessageContaining("authentication failed");
        pod.sql("ALTER TABLE t ADD name text COLLATE \"de-x-icu\" UNIQUE; INSERT INTO t VALUES (3)");
        String index = pod.sql("SELECT pg_relation_filenode('t_name_key')");
        for (String database : List.of("app", "postgres")) {
            pod.superuser(database, "UPDATE pg_collation SET collversion = '1' WHERE collprovider = 'i'");
        }

        pod.cutPower();
        TestPod.run("chmod", "-R", "g+rwX", pod.data);
        assertThat(pod.start().ready().server().warnings()).isEmpty();
        assertThat(pod.sql("SELECT pg_relation_filenode('t_name_key')"))
                .containsOnlyDigits()
                .isNotEqualTo(index);
        String started = pod.sql("SELECT pg_postmaster_start_time()");
        pod.killPostmaster();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> !pod.sql("SELECT pg_postmaster_start_time()").equals(started));
        assertThat(pod.sql(ROWS)).isEqualTo("1,2,3");
        assertThat(pod.log()).doesNotContain(SECOND.password());
    }

    @Test
    void restoresExactTimesAndVerifiesBackups() throws Exception {
        startWithBackups();
        pod.sql("INSERT INTO t VALUES (2)");
        long beforeDrop = now();
        pod.sql("DROP TABLE t; CREATE TABLE t AS SELECT 9 n");
        request(null, null, "first");

        TestPod copy = restore("copy", bucket.folder("source", "wrong"), beforeDrop);
        copy.until(status -> status.message().contains("Check the passphrase"));
        copy.restore = new Declaration.Restore(
                bucket.folder("source", TestBucket.PASSPHRASE, TestBucket.newAuthority()), beforeDrop);
        copy.declare().until(status -> status.message().contains("PKIX"));
        copy.restore = null;
        copy.declare().until(status -> status.message().contains("did not finish"));
        copy.restore = new Declaration.Restore(bucket.folder("source"), beforeDrop);
        copy.backups = new Declaration.Backups(bucket.folder("copy"), 3600, 7, 1, null, null, null);
        copy.logins = List.of(SECOND);
        copy.declare().cutPower();
        assertThat(copy.start().ready().server().restoredToMillis()).isEqualTo(beforeDrop);
        assertThat(copy.sql(ROWS)).isEqualTo("1,2");
        assertThatThrownBy(() -> copy.sql(TestPod.FIRST, ROWS)).hasMessageContaining("authentication failed");
        copy.archive(archive -> archive.verifiedMillis() != null);
        copy.stop();

        // This time is after the last commit, and nothing asks the source to archive it.
        TestPod idle = restore("idle", bucket.folder("source"), now());
        idle.ready();
        assertThat(idle.sql(ROWS)).isEqualTo("9");

        pod.sql("INSERT INTO t VALUES (10)");
        pod.stop();
        // Earlier releases archived only finished segments, as a clean shutdown still does.
        bucket.deleteTails("source");
        TestPod latest = restore("latest", bucket.folder("source"), null);
        latest.ready();
        assertThat(latest.sql(ROWS)).isEqualTo("9,10");
    }

    @Test
    void lightUseWritesLittleAndSurvivesTheLossOfTheVolume() throws Exception {
        startWithBackups();
        long start = pod.writtenBytes();
        for (int row = 2; row <= 6; row++) {
            pod.sql("INSERT INTO t VALUES (" + row + ")");
            archiveNow();
        }
        long archived = pod.writtenBytes();
        request(null, "now", null);
        pod.archive(archive -> "now".equals(archive.verifyRequest()));
        long verified = pod.writtenBytes();

        assertThat(archived - start).as("five rows, archived one by one").isLessThan(2 << 20);
        assertThat(verified - archived).as("a test restore").isLessThan(64 << 20);
        pod.cutPower();
        TestPod copy = restore("copy", bucket.folder("source"), null);
        copy.ready();
        assertThat(copy.sql(ROWS)).isEqualTo("1,2,3,4,5,6");
    }

    @Test
    void noticesMissingWalAndNeverWritesToAnotherDatabasesFolder() throws Exception {
        startWithBackups();
        String earlierState = Files.readString(pod.data.resolve("postgres/archive.json"));
        String earlierMark = Files.readString(pod.data.resolve("postgres/last-mark"));
        String segment = pod.sql("INSERT INTO t VALUES (2); SELECT pg_walfile_name(pg_current_wal_insert_lsn())");
        pod.superuser("app", "SELECT pg_switch_wal()");
        archiveNow();
        bucket.deleteWal("source", segment);

        request(null, "first", null);
        assertThat(pod.warning(Status.Problem.VERIFICATION_FAILED)).contains("recovery ended before");
        TestPod copy = restore("copy", bucket.folder("source"), null);
        assertThat(refusal(copy)).contains("files are missing");
        copy.stop();

        TestPod other = parts.keep(new TestPod(folder.resolve("other")));
        other.backups = pod.backups;
        assertThat(other.start().declare().warning(Status.Problem.ARCHIVE_FAILING))
                .contains("do not match");
        other.stop();

        request("again", "first", null);
        assertThat(pod.archive(archive -> "again".equals(archive.backupRequest()))
                        .backups())
                .hasSize(2);
        request("again", "second", null);
        pod.archive(archive -> "second".equals(archive.verifyRequest()));
        assertThat(pod.data.resolve("postgres/test-restore")).doesNotExist();

        pod.stop();
        Files.writeString(pod.data.resolve("postgres/archive.json"), earlierState);
        Files.writeString(pod.data.resolve("postgres/last-mark"), earlierMark);
        assertThat(pod.start().warning(Status.Problem.ARCHIVE_FAILING)).contains("older than the backups");
    }

    @Test
    void hangingBucketCausesOnlyWarningsAndAGap() throws Exception {
        startWithBackups();
        bucket.hang(true);
        pod.sql("INSERT INTO t VALUES (2)");
        long lost = now();
        pod.stop();
        pod.start().ready();
        assertThat(pod.log()).doesNotContain("not properly shut down");
        for (int segment = 0; segment < 12; segment++) {
            pod.superuser("app", "UPDATE t SET n = n; SELECT pg_switch_wal()");
        }
        pod.warning(Status.Problem.ARCHIVE_GAP);
        assertThat(pod.warning(Status.Problem.ARCHIVE_FAILING)).contains("not reachable");
        pod.sql("INSERT INTO t VALUES (3)");

        bucket.hang(false);
        List<Status.Range> ranges =
                pod.archive(archive -> archive.ranges().size() == 2).ranges();
        pod.until(status -> status.server().warnings().isEmpty());
        assertThat(lost)
                .isStrictlyBetween(
                        ranges.getFirst().toMillis(), ranges.getLast().fromMillis());
        TestPod copy = restore("copy", bucket.folder("source"), lost);
        assertThat(refusal(copy)).contains("do not cover");
        copy.restore = new Declaration.Restore(
                bucket.folder("source"), ranges.getLast().fromMillis());
        copy.declare().ready();
        assertThat(copy.sql(ROWS)).isEqualTo("1,2,3");
        copy.stop();

        TestPod beforeGap =
                restore("before-gap", bucket.folder("source"), ranges.getFirst().toMillis());
        beforeGap.ready();
        assertThat(beforeGap.sql(ROWS)).isEqualTo("1");
    }

    @Test
    void volumeThatWasSetBackDoesNotReplaceTheArchivedHistory() throws Exception {
        startWithBackups();
        Path snapshot = folder.resolve("snapshot");
        pod.cutPower();
        TestPod.run("cp", "-a", pod.data.resolve("postgres"), snapshot);
        pod.start().ready();
        // The filler spreads the unfinished segment over several objects.
        pod.sql("CREATE TABLE filler AS SELECT generate_series(1, 20000); INSERT INTO t VALUES (2)");
        long time = archiveNow();

        pod.cutPower();
        FileTree.remove(pod.data.resolve("postgres"));
        TestPod.run("cp", "-a", snapshot, pod.data.resolve("postgres"));
        assertThat(pod.start().warning(Status.Problem.ARCHIVE_FAILING)).contains("older than the backups");
        pod.sql("INSERT INTO t VALUES (3)");
        pod.stop();

        TestPod copy = restore("copy", bucket.folder("source"), time);
        copy.ready();
        assertThat(copy.sql(ROWS)).isEqualTo("1,2");
    }

    @Test
    void fullVolumeStaysReadableAndRecovers() throws Exception {
        startWithBackups();
        pod.until(_ -> pod.data.resolve("postgres/reserve").toFile().length() == Space.RESERVE_BYTES);
        Path filler = pod.fill("filler", 250 << 20);
        request(null, "now", null);
        assertThat(pod.warning(Status.Problem.VERIFICATION_FAILED)).contains("MiB more");

        Path more = pod.fill("more", 70 << 20);
        assertThatThrownBy(
                        () -> pod.sql(
                                "CREATE TABLE big AS SELECT repeat('x', 1000) FROM generate_series(1, 16000); SELECT pg_sleep(60)"))
                .hasMessageContaining("terminating connection");
        pod.cutPower();
        Path rest = pod.data.resolve("rest");
        assertThatThrownBy(() -> TestPod.run("dd", "if=/dev/zero", "of=" + rest, "bs=64k"))
                .hasMessageContaining("No space left");
        pod.start().ready();
        pod.warning(Status.Problem.DISK_FULL);
        assertThat(pod.sql(ROWS)).isEqualTo("1");
        assertThatThrownBy(() -> pod.sql("INSERT INTO t VALUES (2)")).hasMessageContaining("read-only");

        Files.delete(filler);
        Files.delete(more);
        Files.delete(rest);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> pod.sql("SHOW transaction_read_only").equals("off"));
        assertThat(pod.sql("INSERT INTO t VALUES (2); " + ROWS)).isEqualTo("1,2");
    }

    /**
     * Debian has one major version, which by default also plays the previous one. The property statemesh.previousPostgres
     * names the folder of a real one.
     */
    @Test
    void majorUpgradeSurvivesAFailureAndAPowerLoss() throws Exception {
        Path installed = FileTree.entries(TestPod.VERSIONS).stream()
                .max(Comparator.naturalOrder())
                .orElseThrow();
        int newest = Integer.parseInt(installed.getFileName().toString());
        pod.versions = Files.createDirectory(folder.resolve("versions"));
        pod.major = newest - 1;
        Files.createSymbolicLink(pod.versions.resolve("" + newest), installed);
        Files.createSymbolicLink(
                pod.versions.resolve("" + pod.major),
                Path.of(System.getProperty("statemesh.previousPostgres", installed.toString())));
        long before = startWithBackups().toMillis();
        pod.sql("CREATE EXTENSION hstore; CREATE TABLE obstacle (p regproc)");

        pod.major = newest;
        pod.declare().ready();
        assertThat(pod.warning(Status.Problem.UPGRADE_FAILED)).contains("reg*");
        pod.sql("DROP TABLE obstacle; INSERT INTO t VALUES (2)");
        pod.upgradeRequest = "again";
        pod.declare().until(_ -> Files.exists(pod.data.resolve("postgres/draft/postmaster.opts")));
        pod.cutPower();

        Status.Server upgraded = pod.start().ready().server();
        assertThat(upgraded.warnings()).isEmpty();
        assertThat(upgraded.version()).startsWith(newest + ".");
        assertThat(pod.data.resolve("postgres/" + (newest - 1))).doesNotExist();
        assertThat(pod.sql(ROWS)).isEqualTo("1,2");
        pod.archive(archive -> archive.ranges().size() == 2);
        TestPod copy = restore("copy", bucket.folder("source"), before);
        copy.ready();
        assertThat(copy.sql(ROWS)).isEqualTo("1");
    }

    private Status.Range startWithBackups() throws Exception {
        pod.start().declare().ready();
        pod.sql("CREATE TABLE t AS SELECT 1 n");
        request(null, null, null);
        return pod.archive(archive -> !archive.ranges().isEmpty()).ranges().getFirst();
    }

    /** Returns the present time once it can be restored. */
    private long archiveNow() throws Exception {
        long time = now();
        request(null, null, "at-" + time);
        pod.archive(archive -> archive.ranges().getLast().toMillis() >= time);
        return time;
    }

    private void request(String backup, String verify, String archive) throws Exception {
        pod.backups = new Declaration.Backups(bucket.folder("source"), 3600, 7, 0, backup, verify, archive);
        pod.declare();
    }

    private TestPod restore(String name, Declaration.Repository source, Long timeMillis) throws Exception {
        TestPod copy = parts.keep(new TestPod(folder.resolve(name)));
        copy.versions = pod.versions;
        copy.restore = new Declaration.Restore(source, timeMillis);
        return copy.start().declare();
    }

    private static String refusal(TestPod copy) throws IOException {
        return copy.until(status -> status.server().phase() == Status.Phase.RESTORE_FAILED)
                .message();
    }

    private long now() throws IOException {
        return Long.parseLong(pod.sql("SELECT floor(extract(epoch FROM now()) * 1000)"));
    }
}
