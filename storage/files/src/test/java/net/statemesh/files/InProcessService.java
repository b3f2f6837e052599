// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.database.Engine;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.maintenance.Bootstrap;
import net.statemesh.files.maintenance.Maintenance;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.model.FsckReport;
import net.statemesh.files.model.Request;
import net.statemesh.files.service.MetadataService;
import net.statemesh.files.service.Terms;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.Keys;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import org.awaitility.Awaitility;

/** A metadata service in the test's JVM. It speaks the real protocol over loopback, and keeps its records in memory. */
final class InProcessService implements AutoCloseable {
    static {
        // The tests share the CPUs with those of other modules.
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }

    static final Keys KEYS = Keys.generate();
    private static final Terms TERMS = new Terms(Duration.ofMillis(600), Duration.ofMinutes(5));

    final MemoryBucket bucket;
    final Blocks blocks;
    final Engine engine;
    final Maintenance maintenance;
    final FileSystemAdmin admin;
    final CompletableFuture<StateMeshException> superseded = new CompletableFuture<>();
    final int port;
    private final SSLContext tls;
    private final Parts parts = new Parts();
    private final AtomicLong skippedMillis = new AtomicLong();
    private MetadataService service;

    InProcessService() throws IOException {
        this(new MemoryBucket(), KEYS, false);
    }

    InProcessService(MemoryBucket bucket, Keys keys, boolean rebuild) throws IOException {
        this.bucket = bucket;
        blocks = new Blocks(bucket, keys.sealer());
        tls = keys.tls();
        RecordStore records = new MemoryRecords();
        Bootstrap.fill(records, blocks, rebuild, Clock.systemUTC());
        engine = parts.keep(new Engine(records, Clock.systemUTC()));
        maintenance = new Maintenance(records, engine, blocks, Clock.systemUTC(), superseded::complete);
        maintenance.claimBucket();
        port = FreePorts.one();
        service = listen();
        admin = new FileSystemAdmin(keys, "127.0.0.1:" + port);
    }

    /** Starts another service from the bucket alone. */
    InProcessService rebuild() throws IOException {
        return parts.keep(new InProcessService(bucket, KEYS, true));
    }

    private MetadataService listen() throws IOException {
        return new MetadataService(
                engine,
                maintenance,
                tls,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                TERMS,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + skippedMillis.get());
    }

    /** Drops everything that is not in the records. */
    void restart() throws IOException {
        service.close();
        engine.run(_ -> {});
        service = listen();
    }

    /** Lets one step of time pass, and returns once the service has acted on it. */
    void passTime() {
        skippedMillis.addAndGet(TERMS.session().toMillis() / 10);
        service.tick();
        engine.run(_ -> {});
    }

    /** Lets time pass in steps, because the service takes a jump for its own stall. All clients must be cut off. */
    void expireSessions() {
        passTimeUntil(() -> admin.status().mounts().isEmpty());
    }

    /** The service sees each step before the next one, so that it never takes several of them for a stall. */
    void passTimeUntil(BooleanSupplier condition) {
        await().pollInterval(Duration.ofMillis(50)).until(() -> {
            passTime();
            return condition.getAsBoolean();
        });
    }

    TestClient connect(Path folder) throws IOException, InterruptedException {
        return connect(folder, Duration.ofMinutes(1));
    }

    /** A client with the folder of an earlier one continues its mount, as a restarted daemon does. */
    TestClient connect(Path folder, Duration timeout) throws IOException, InterruptedException {
        return connect(folder, timeout, 32 << 20);
    }

    TestClient connect(Path folder, Duration timeout, long heapBytes) throws IOException, InterruptedException {
        return parts.keep(new TestClient(folder, port, tls, blocks, timeout, heapBytes));
    }

    /** Waits until deleted files are gone, and then collects without a grace period. Returns the number of deleted objects. */
    long collectGarbage() {
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> engine.call(
                        tx -> tx.records().scan(RecordKeys.ORPHANS, 1).isEmpty()));
        Request.CollectGarbage now = new Request.CollectGarbage(false, 0);
        return maintenance.collectGarbage(now).deletedObjects()
                + maintenance.collectGarbage(now).deletedObjects();
    }

    List<FsckReport.Problem> problems() {
        return maintenance.check(new Request.Check("/", true, false)).problems();
    }

    @Override
    public void close() throws IOException {
        service.close();
        parts.close();
    }
}
