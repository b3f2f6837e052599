// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static net.statemesh.files.Samples.assertFails;
import static net.statemesh.files.Samples.noise;
import static net.statemesh.files.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Quota;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real mounts while their daemon, the metadata service or the bucket fails. */
@Tag("acceptance")
class MountTest {
    private static TestFileSystem fs;
    private static TestFileSystem.Mounted one;
    private static TestFileSystem.Mounted two;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        fs = new TestFileSystem(TestStore.STATEMESH, folder);
        one = fs.mount();
        two = fs.mount();
    }

    @AfterAll
    static void stop() throws Exception {
        try (TestFileSystem running = fs) {
            running.assertClean();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twoMountsMatchALocalFolder(long seed, @TempDir Path local) throws Exception {
        Files.createDirectory(one.path().resolve("seed-" + seed));
        List<Folder> mounts = Stream.of(one, two)
                .map(mount -> new Folder(mount.path().resolve("seed-" + seed)))
                .toList();
        Scenario scenario = new Scenario(seed, new Folder(local), mounts);

        scenario.run(200);
        fs.admin.backUp();
        scenario.run(200);

        for (Folder mount : mounts) {
            scenario.assertSameAs(mount);
        }
    }

    /** Perl calls open_tree, mount_setattr and move_mount as runc does. This needs Linux 6.12. */
    @Test
    void anIdmappedMountStoresTheUsersOfThePod() throws Exception {
        assertThat(one.sh("""
                mkdir -m 777 mapped
                unshare --mount perl -e '
                  my $holder = open(my $ready, "-|", "unshare", "--user", "sh", "-c", "echo; exec sleep 600") or die $!;
                  <$ready>;
                  system("echo 0 131072 65536 > /proc/$holder/$_") for qw(uid_map gid_map);
                  open(my $users, "<", "/proc/$holder/ns/user") or die $!;
                  kill 9, $holder;
                  my ($path, $empty, $idmap) = ("mapped", "", pack("Q4", 0x100000, 0, 0, fileno $users));
                  my $tree = syscall(428, -100, $path, 1);
                  syscall(442, $tree, $empty, 0x1000, $idmap, 32) == 0 or die "mount_setattr: $!";
                  syscall(429, $tree, $empty, -100, $path, 4) == 0 or die "move_mount: $!";
                  exec qw(setpriv --reuid 131079 --regid 131080 --clear-groups touch mapped/file)'
                stat -c %u:%g mapped/file
                """)).isEqualToIgnoringWhitespace("7:8");
    }

    @Test
    void busyReadersNeverOpenAnOlderVersionThanTheLastClose() throws Exception {
        Path written = Files.writeString(one.path().resolve("versions"), "x");
        AtomicInteger closed = new AtomicInteger(1);
        Callable<Boolean> reader = () -> {
            for (int known = 1; known < 150; known = closed.get()) {
                // Each version is one byte longer, and repeats its own length.
                byte[] content = Files.readAllBytes(two.path().resolve("versions"));
                assertThat(content.length).isGreaterThanOrEqualTo(known);
                assertThat(known == 1 || Byte.toUnsignedInt(content[0]) >= known)
                        .as("content of version %d", known)
                        .isTrue();
            }
            return true;
        };
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<Boolean>> readers =
                    Stream.generate(() -> threads.submit(reader)).limit(3).toList();
            try {
                for (int version = 2; version < 150; version++) {
                    byte[] content = new byte[version];
                    Arrays.fill(content, (byte) version);
                    Files.write(written, content, StandardOpenOption.WRITE);
                    closed.set(version);
                }
            } finally {
                closed.set(150);
            }
            for (Future<Boolean> each : readers) {
                each.get();
            }
        }
    }

    @Test
    void restartOfTheDaemonIsInvisibleToWritersAndLockWaiters() throws Exception {
        try (Shell.Python writer = new Shell.Python(one.path());
                Shell.Python waiter = new Shell.Python(one.path())) {
            writer.call(
                    "f = os.open('restarted', os.O_RDWR | os.O_CREAT); fcntl.flock(f, fcntl.LOCK_EX); os.write(f, b'buffered'); data = os.urandom(50000)");
            waiter.send("fcntl.flock(os.open('restarted', os.O_RDONLY), fcntl.LOCK_SH)");
            writer.send("while not os.path.exists('%s'): os.pwrite(f, data, 8)".formatted(fs.folder.resolve("enough")));

            one.control().restart();
            one.control().restart();
            Files.createFile(fs.folder.resolve("enough"));

            assertThat(writer.receive()).isEqualTo("ok");
            assertThat(Shell.attempt(two.path(), "flock -n -s restarted true").exitCode())
                    .isEqualTo(1);
            assertThat(writer.call("os.close(f); result = open('%s/restarted', 'rb').read() == b'buffered' + data"
                            .formatted(two.path())))
                    .isEqualTo("True");
            assertThat(waiter.receive()).isEqualTo("ok");
        }
    }

    @Test
    void kernelReadsAheadByAMebibyte() throws Exception {
        assertThat(one.sh("cat /sys/class/bdi/$(mountpoint -d .)/read_ahead_kb"))
                .isEqualTo("1024");
    }

    @Test
    void manyLargeTransfersAtOnceFitIntoTheHeap() throws Exception {
        List<Optional<ProcessHandle>> daemons =
                List.of(one.control().daemon(), two.control().daemon());
        Path source = Files.write(fs.folder.resolve("source"), noise(5_000_000));

        one.sh("mkdir many; seq 64 | xargs -P 64 -I N cp %s many/N".formatted(source));
        two.sh(
                "seq 16 | xargs -P 16 -I N cp %1$s many/more-N & seq 64 | xargs -P 64 -I N cmp %1$s many/N; wait $!; rm -r many"
                        .formatted(source));

        assertThat(List.of(one.control().daemon(), two.control().daemon())).isEqualTo(daemons);
    }

    @Test
    void killedDaemonKeepsOpenFilesAndLocks() throws Exception {
        try (Shell.Python process = new Shell.Python(one.path())) {
            process.call(
                    "os.mkdir('killed'); os.chdir('killed'); f = os.open('f', os.O_RDWR | os.O_CREAT); fcntl.flock(f, fcntl.LOCK_EX); os.write(f, b'synced'); os.fsync(f)");

            one.killDaemon();

            assertThat(process.call("os.write(f, b' and more'); os.fsync(f); result = os.listdir()"))
                    .isEqualTo("['f']");
            assertThat(two.sh("cat killed/f; flock -n killed/f true || echo ', locked'"))
                    .isEqualTo("synced and more, locked");
        }
    }

    @Test
    void frozenClientNeverWritesAfterItsLockHasMovedOn() throws Exception {
        try (Shell.Python process = new Shell.Python(one.path())) {
            process.call(
                    "f = os.open('fenced', os.O_RDWR | os.O_CREAT); fcntl.flock(f, fcntl.LOCK_EX); os.write(f, b'old')");
            long daemon = one.control().daemon().orElseThrow().pid();
            Shell.run(fs.folder, "kill -STOP " + daemon);
            try {
                process.send("os.pwrite(f, b'late', 0); os.fsync(f)");
                two.sh("flock fenced sh -c 'printf successor > fenced'");
            } finally {
                Shell.run(fs.folder, "kill -CONT " + daemon);
            }

            assertThat(process.receive()).isEqualTo("EIO");
            assertThat(process.call("os.mkdir('guarded')")).isEqualTo("EIO");
            assertThat(process.call("os.close(f)")).isEqualTo("EIO");
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Shell.attempt(one.path(), "touch recovered").succeeded());
        assertThat(one.sh("cat fenced")).isEqualTo(two.sh("cat fenced")).isEqualTo("successor");
    }

    @Test
    void withoutTheServiceCachedReadsContinueAndWritesWait() throws Exception {
        String hash = one.sh("head -c 3000000 /dev/urandom > no-service; sha256sum no-service");
        try (Shell.Python writer = new Shell.Python(one.path())) {
            fs.killServiceAndDatabase();
            try {
                writer.send("os.mkdir('%s/waited')".formatted(two.path()));
                assertThat(one.sh("dd if=no-service iflag=nocache count=0 status=none; sha256sum no-service"))
                        .isEqualTo(hash);
            } finally {
                fs.startService("home", false);
            }

            assertThat(writer.receive()).isEqualTo("ok");
            assertThat(one.path().resolve("waited")).isDirectory();
        }
    }

    @Test
    void cachedReadsContinueAndWritesFailAfterTheTimeout() throws Exception {
        try (Relay service = new Relay(fs.port)) {
            TestFileSystem.Mounted impatient = fs.mount("127.0.0.1:" + service.port(), fs.access, 8);
            one.sh("head -c 300000 /dev/urandom > uncached; head -c 3000000 /dev/urandom > cached");
            String hash = impatient.sh("sha256sum cached");
            String readAgain = "dd if=cached iflag=nocache count=0 status=none; sha256sum cached";
            fs.bucketRelay.cut();
            try {
                assertThat(impatient.sh(readAgain)).isEqualTo(hash);
                impatient.sh("echo staged > small; sync small");
                assertThat(Shell.attempt(
                                        impatient.path(),
                                        "cat uncached & dd if=/dev/urandom of=large bs=1M count=1 || wait $!")
                                .output())
                        .contains("cat: uncached: Input/output error", "'large': Input/output error");
                assertThat(Files.readString(impatient.state().resolve("daemon.log")))
                        .containsPattern("(the bucket|the store at .*) did not respond");

                service.cut();
                assertThat(Shell.attempt(impatient.path(), "mkdir refused").output())
                        .contains("Input/output error");
                assertThat(impatient.sh(readAgain)).isEqualTo(hash);
            } finally {
                fs.bucketRelay.restore();
                impatient.control().abort();
            }
        }
    }

    @Test
    void quotaShowsInStatfsAndFailsTheWriter() throws Exception {
        long limit = (fs.admin.status().usedBytes() / 4096 + 256) * 4096;
        fs.admin.setQuota(new Quota(limit, 0));
        try {
            assertThat(Shell.attempt(one.path(), "dd if=/dev/zero of=too-large bs=1M count=100")
                            .output())
                    .contains("Disk quota exceeded");
            assertThat(fs.admin.status().usedBytes()).isLessThanOrEqualTo(limit);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Files.getFileStore(two.path()).getTotalSpace() == limit);
        } finally {
            fs.admin.setQuota(Quota.NONE);
        }
    }

    @Test
    void wrongPassphraseIsNamedAndLeavesNothingMounted() throws IOException {
        FileSystemAccess wrong = new FileSystemAccess(fs.access.url(), fs.access.s3(), "wrong", true);
        long before = mountsOfThisTest();

        assertFails(FilesErrors.PASSPHRASE, "does not open", () -> fs.mount("127.0.0.1:" + fs.port, wrong, 0));

        assertThat(mountsOfThisTest()).isEqualTo(before);
    }

    private static long mountsOfThisTest() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(line -> line.contains(fs.folder + "/"))
                .count();
    }

    @Test
    void existingObjectsAreReadOnlyAndSurviveTheDaemon() throws Exception {
        fs.store.put("import/photos/large", noise(5_000_000));
        fs.store.put("import/readme", text("hello"));
        TestFileSystem.Mounted imported = fs.mount("", TestFileSystem.access(fs.bucketRelay.port(), "fs/import"), 0);

        assertThat(imported.sh("find . -type f -printf '%p %s\\n' | sort; cat readme"))
                .isEqualTo("./photos/large 5000000\n./readme 5\nhello");
        assertThat(Shell.attempt(imported.path(), "touch new").output()).contains("Read-only file system");
        try (InputStream large = Files.newInputStream(imported.path().resolve("photos/large"))) {
            imported.killDaemon();
            assertThat(large.readAllBytes()).isEqualTo(noise(5_000_000));
        }
        imported.control().abort();
    }
}
