// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.files.config.Addresses;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.config.ServiceConfig;
import net.statemesh.files.database.Engine;
import net.statemesh.files.database.PostgresRecords;
import net.statemesh.files.database.PrivateDatabase;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.maintenance.Bootstrap;
import net.statemesh.files.maintenance.Maintenance;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.service.MetadataService;
import net.statemesh.files.service.Terms;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.Keys;
import net.statemesh.files.store.Label;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.S3Store;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles and runs a metadata service with its PostgreSQL server. */
final class ServiceProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceProcess.class);

    private final ServiceConfig config;
    private final FileSystemAccess access;
    private final Parts parts = new Parts();
    private final CompletableFuture<StateMeshException> failure = new CompletableFuture<>();
    private final Clock clock = Clock.systemUTC();
    private volatile boolean isTerminating;

    ServiceProcess(ServiceConfig config, FileSystemAccess access) {
        this.config = config;
        this.access = access;
    }

    /** Runs until the process is terminated, or throws when the service cannot go on. */
    void run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            isTerminating = true;
            parts.close();
        }));
        try (parts) {
            start();
            StateMeshException cause = failure.join();
            if (!isTerminating) {
                throw cause;
            }
        }
    }

    private void start() throws IOException, InterruptedException {
        ObjectStore store = parts.keep(new S3Store(access));
        Keys keys = unlock(store);
        Blocks blocks = new Blocks(store, keys.sealer());
        RecordStore records = new PostgresRecords(
                PrivateDatabase.start(config.home(), parts, () -> fail("PostgreSQL has exited; see postgres.log")),
                config.home());
        if (Bootstrap.isEmpty(records)) {
            try {
                Bootstrap.fill(records, blocks, config.rebuild(), clock);
            } catch (IOException e) {
                throw FilesErrors.bucket(e);
            }
        }
        Engine engine = parts.keep(new Engine(records, clock));
        var _ = engine.stopped()
                .whenComplete((_, cause) -> fail(
                        cause instanceof StateMeshException known
                                ? known.evidence().toString()
                                : String.valueOf(cause)));
        Optional.ofNullable(config.quota())
                .ifPresent(quota -> engine.run(tx -> tx.setTotals(tx.totals().withQuota(quota))));
        Maintenance maintenance = new Maintenance(records, engine, blocks, clock, failure::complete);
        maintenance.claimBucket();
        parts.keep(() -> backUpAtExit(maintenance));
        InetSocketAddress address = Addresses.resolve(Addresses.parse("listen", config.listen()));
        MetadataService service = parts.keep(new MetadataService(
                engine,
                maintenance,
                keys.tls(),
                address,
                Terms.DEFAULT,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
        repeat("files-backup", maintenance::runDue);
        repeat("files-gc", maintenance::collectDue);
        LOG.info("The metadata service of {} listens on port {}.", access.url(), service.port());
    }

    /**
     * The home folder keeps a copy of the label and the URL, so the service can restart while the bucket is
     * unreachable.
     */
    private Keys unlock(ObjectStore store) throws IOException {
        Path homeFile = config.home().resolve("file-system.json");
        Home home = Files.exists(homeFile) ? ConfigFiles.read(homeFile, Home.class) : null;
        FileSystems.Unlocked unlocked;
        try {
            unlocked = home == null && !config.rebuild()
                    ? FileSystems.format(store, access.passphrase())
                    : FileSystems.Unlocked.of(existingLabel(store, home), access.passphrase());
        } catch (IOException e) {
            throw FilesErrors.bucket(e);
        }
        ConfigFiles.write(homeFile, new Home(access.url(), unlocked.label()));
        return unlocked.keys();
    }

    private Label existingLabel(ObjectStore store, @Nullable Home home) throws IOException {
        Label label = home != null && home.url().equals(access.url()) ? home.label() : Label.read(store);
        if (home != null && !home.label().equals(label)) {
            throw new StateMeshException(
                    FilesErrors.FORMAT,
                    config.home() + " belongs to the file system in " + home.url() + ", and " + access.url()
                            + " holds another one.",
                    List.of("nothing was changed"),
                    List.of("correct the bucket URL"));
        }
        return label;
    }

    record Home(String url, Label label) {}

    private void repeat(String name, Runnable work) {
        parts.keep(Daemon.start(name, Set.of(), () -> {
            work.run();
            return Maintenance.POLL;
        }));
    }

    private void backUpAtExit(Maintenance maintenance) {
        try {
            if (!failure.isDone()) {
                maintenance.backUp();
            }
        } catch (ErrnoException e) {
            LOG.debug("The last backup failed. The next start makes it.", e);
        }
    }

    private void fail(String evidence) {
        failure.complete(new StateMeshException(
                FilesErrors.SERVICE,
                "The metadata service has lost its database.",
                List.of(evidence),
                List.of("check the free space of its volume, and start it again")));
    }
}
