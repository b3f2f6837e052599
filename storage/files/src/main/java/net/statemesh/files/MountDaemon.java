// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Backoff;
import net.statemesh.files.cache.DiskCache;
import net.statemesh.files.client.ServiceLink;
import net.statemesh.files.client.SharedFileSystem;
import net.statemesh.files.config.Addresses;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.Failure;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.config.MountConfig;
import net.statemesh.files.config.MountFolder;
import net.statemesh.files.existing.ExistingObjects;
import net.statemesh.files.fuse.FuseDevice;
import net.statemesh.files.fuse.FuseServer;
import net.statemesh.files.fuse.KernelMount;
import net.statemesh.files.fuse.Operations;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.Keys;
import net.statemesh.files.store.Label;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.S3Store;
import net.statemesh.machine.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process behind a mount. It serves the kernel at once, and opens the file system in the background, for as long as
 * that takes.
 */
final class MountDaemon {
    private static final Logger LOG = LoggerFactory.getLogger(MountDaemon.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));
    private static final long MAX_BUFFER_HEAP_BYTES = 1L << 30;

    private final MountFolder folder;
    private final MountConfig config;
    private final FileSystemAccess access;
    private final FuseDevice device = new FuseDevice(MountFolder.DESCRIPTOR);
    private final CompletableFuture<Operations> opened = new CompletableFuture<>();

    MountDaemon(MountFolder folder) {
        this.folder = folder;
        config = ConfigFiles.read(folder.config(), MountConfig.class);
        access = ConfigFiles.read(folder.access(), FileSystemAccess.class);
    }

    /** Returns when the file system has been unmounted. */
    void run() throws IOException, InterruptedException {
        if (!device.initialize(
                folder.connection().resolve("init"), !config.service().isEmpty())) {
            return;
        }
        FuseServer server = new FuseServer(device, folder.connection().resolve("requests"), opened, config.timeout());
        Thread handOver = new Thread(() -> handOver(server));
        Runtime.getRuntime().addShutdownHook(handOver);
        server.start();
        Thread.ofPlatform().name("files-open").daemon().start(this::openEventually);
        server.awaitUnmount();
        Runtime.getRuntime().removeShutdownHook(handOver);
        if (opened.isDone()) {
            opened.join().unmounted();
        }
    }

    /** The first commit does most of the work while requests are still served, which keeps the pause short. */
    private void handOver(FuseServer server) {
        try {
            var _ = opened.thenAccept(Operations::syncAll);
            server.drain();
            var _ = opened.thenAccept(Operations::handOver);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void openEventually() {
        try {
            KernelMount.raiseReadAhead(config.mountPoint());
        } catch (IOException e) {
            LOG.info("The kernel's read-ahead keeps its default size: {}", e.toString());
        }
        ObjectStore store = new S3Store(access);
        DiskCache disk = new DiskCache(config.cacheFolder(), config.cacheBytes());
        for (int failures = 1; !opened.isDone(); failures++) {
            try {
                Operations operations =
                        config.service().isEmpty() ? openExisting(store, disk) : openShared(store, disk);
                synchronized (this) {
                    Files.deleteIfExists(folder.failure());
                    opened.complete(operations);
                }
                AtomicFile.write(
                        folder.ready(),
                        Long.toString(ProcessHandle.current().pid()).getBytes(UTF_8),
                        AtomicFile.OWNER_ONLY);
            } catch (IOException | StateMeshException e) {
                report(e instanceof IOException failure ? FilesErrors.bucket(failure) : (StateMeshException) e);
                LockSupport.parkNanos(BACKOFF.after(failures).toNanos());
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private Operations openExisting(ObjectStore store, DiskCache disk) throws IOException {
        store.list("", true, _ -> false);
        return new ExistingObjects(store, folder.connection(), disk, config.timeout(), heapBytes());
    }

    private Operations openShared(ObjectStore store, DiskCache disk) throws IOException, InterruptedException {
        // A restarted daemon must resume its session soon, so it waits neither for the bucket nor for PBKDF2.
        Path keyFile = folder.connection().resolve("keys.json");
        if (Files.notExists(keyFile)) {
            ConfigFiles.write(keyFile, Label.read(store).unlock(access.passphrase()));
        }
        Keys keys = ConfigFiles.read(keyFile, Keys.class);
        SharedFileSystem fs = new SharedFileSystem(
                new ServiceLink.Settings(
                        Addresses.parse("service", config.service()),
                        keys.tls(),
                        config.clientName(),
                        folder.connection().resolve("session"),
                        config.timeout()),
                new Blocks(store, keys.sealer()),
                new SharedFileSystem.Resources(folder.connection().resolve("handles"), disk, device, heapBytes()));
        fs.connect(failure -> report(FilesErrors.unreachable(config.service(), failure)));
        return fs;
    }

    private static long heapBytes() {
        return Math.min(Runtime.getRuntime().maxMemory(), MAX_BUFFER_HEAP_BYTES);
    }

    private synchronized void report(StateMeshException failure) {
        try {
            byte[] json = ConfigFiles.bytes(Failure.of(failure));
            if (!opened.isDone()
                    && (Files.notExists(folder.failure())
                            || !Arrays.equals(json, Files.readAllBytes(folder.failure())))) {
                LOG.warn("{}: {}", failure.code(), failure.sentence());
                AtomicFile.write(folder.failure(), json, AtomicFile.OWNER_ONLY);
            }
        } catch (IOException e) {
            LOG.warn("The failure cannot be recorded: {}", e.toString());
        }
    }
}
