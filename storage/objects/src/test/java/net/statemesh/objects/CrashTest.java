// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.objects.declaration.Declaration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills the server's process, and cuts the power of its file system, while clients write. */
@Tag("acceptance")
@Timeout(1800)
class CrashTest {
    private static final int CRASHES = Integer.getInteger("statemesh.crashes", 100);
    private static final int WRITERS = 8;

    @TempDir
    private Path folder;

    private final Random random = new Random(1);
    private final List<CrashWriter> writers =
            IntStream.range(0, WRITERS).mapToObj(CrashWriter::new).toList();
    private final AtomicInteger acknowledged = new AtomicInteger();

    @Test
    void noAcknowledgedObjectIsLostOrPartial() throws Exception {
        List<Boolean> powerLosses = IntStream.range(0, CRASHES)
                .mapToObj(crash -> crash % 2 == 0)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(powerLosses, random);
        try (LoopDisk disk = new LoopDisk(folder, 2048)) {
            ObjectServer.Options options = new ObjectServer.Options(
                    disk.root.resolve("store"), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (ObjectServer server = ObjectServer.start(options)) {
                server.declare(TestServer.declaration(
                        1,
                        List.of(),
                        Declaration.Bucket.named(BUCKET),
                        new Declaration.Bucket(CrashWriter.VERSIONED, "uid", 0, 0, true, false, false)));
            }
            int droppedFiles = 0;
            for (boolean losesPower : powerLosses) {
                droppedFiles += crash(disk, options.data(), losesPower) ? 1 : 0;
            }
            // The control: if unsynced data survived these power losses, they would prove nothing.
            assertThat(droppedFiles).isGreaterThan(CRASHES / 4);

            try (ObjectServer server = ObjectServer.start(options)) {
                server.store().sweep();
                server.store().reclaim();
                assertConsistent(options.data());
                writers.forEach(writer -> writer.verifyEverything(server.address()));
            }
            System.out.printf(
                    "%d crashes, %d acknowledged changes, %d unsynced control files dropped%n",
                    CRASHES, acknowledged.get(), droppedFiles);
        }
    }

    /** Returns whether a file that was written just before the crash, and not synced, is gone. */
    private boolean crash(LoopDisk disk, Path data, boolean losesPower) throws Exception {
        Path control = disk.root.resolve(UUID.randomUUID().toString());
        List<Future<?>> load = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
                ServerProcess server = new ServerProcess(data, folder)) {
            writers.forEach(writer -> writer.verify(server.address));
            CountDownLatch busy = new CountDownLatch(random.nextInt(10, 150));
            writers.forEach(writer -> load.add(threads.submit(() -> writer.writeUntilCrash(server.address, () -> {
                acknowledged.incrementAndGet();
                busy.countDown();
            }))));
            assertThat(busy.await(2, TimeUnit.MINUTES))
                    .as("the writers make progress")
                    .isTrue();
            Files.writeString(control, "unsynced");
            if (losesPower) {
                // The server still runs for a moment, so whatever it acknowledges after an I/O error counts too.
                disk.cutPower();
            }
        }
        for (Future<?> writer : load) {
            writer.get();
        }
        if (losesPower) {
            disk.restorePower();
        }
        return !Files.exists(control) || !Files.readString(control).equals("unsynced");
    }

    /** The counters match the rows, every row has its file, and no file is left over. */
    private static void assertConsistent(Path data) throws IOException, SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("objects.db"));
                Stream<Path> files = Files.walk(data.resolve("data"))) {
            assertThat(column(database, "PRAGMA integrity_check")).containsExactly("ok");
            assertThat(column(database, "SELECT sum(bytes) FROM buckets"))
                    .isEqualTo(column(database, "SELECT sum(size) FROM segments"));
            assertThat(column(database, "SELECT sum(objects) FROM buckets"))
                    .isEqualTo(column(database, "SELECT count(*) FROM versions"));
            assertThat(files.filter(Files::isRegularFile)
                            .map(file ->
                                    file.getFileName() + " " + file.toFile().length())
                            .sorted()
                            .toList())
                    .isEqualTo(column(
                            database,
                            "SELECT printf('%016x %d', file, size) FROM segments WHERE file != 0 ORDER BY file"));
        }
    }

    private static List<String> column(Connection database, String query) throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
