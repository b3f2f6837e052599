// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;
import net.statemesh.machine.Parts;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.CatalogServer;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.disk.Copies;
import net.statemesh.storage.disk.Libc;
import net.statemesh.storage.head.Heads;
import net.statemesh.storage.head.Neighbourhood;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Line;
import net.statemesh.storage.wire.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's replicas, primaries and CSI driver, and a catalog voter if the directory lists the node. It reports to
 * the catalog twice a second and applies the response. The getters are thread-safe.
 */
public final class StorageService implements AutoCloseable, MeterBinder {
    private static final long REPORT_MILLIS = 500;
    private static final Duration LEAST_PAUSE = Duration.ofMillis(20);

    /** A shorter catalog outage, such as an election, is not reported. */
    private static final long QUIET_MILLIS = 30_000;

    private final StorageConfig config;
    private final boolean sharesKernel;
    private final LongSupplier capacityBytes;
    private final Parts parts = new Parts();
    private final Semaphore outdated = new Semaphore(0);
    private final CatalogClient catalog;
    private final Copies copies;
    private final KnownVolumes known;
    private final Supplier<Directory> directory;
    private final CatalogServer voter;
    private final Heads heads;
    private final CsiDriver driver;
    private volatile String complaint = "";
    private volatile boolean hasCaughtUp;

    /** From the latest report; null if the catalog did not respond to it. */
    private volatile @Nullable List<VolumeState> replicasHere;

    private volatile long answeredAtMillis = Libc.bootMillis();

    /** Starts the service for a local zone, whose voters never change. */
    public StorageService(StorageConfig config) throws IOException {
        this(config, () -> Directory.ofFounders(config.voters(), config.controllerAddress()), NodeMachine.VIRTUAL);
    }

    /** Starts the service, which polls {@code directory} for changes. */
    public StorageService(StorageConfig config, Supplier<Directory> directory, NodeMachine machine) throws IOException {
        this(config, directory, machine, () -> Long.MAX_VALUE);
    }

    /** Starts a service that offers at most {@code capacityBytes} for replicas. */
    public StorageService(
            StorageConfig config, Supplier<Directory> directory, NodeMachine machine, LongSupplier capacityBytes)
            throws IOException {
        this.capacityBytes = capacityBytes;
        this.directory = directory;
        this.config = config;
        sharesKernel = machine.sharesKernel();
        try {
            lockFolder();
            known = new KnownVolumes(config.folder());
            Transport transport = parts.keep(new Transport(
                    config.credentials(), (peer, at) -> directory.get().admits(peer, at)));
            catalog = new CatalogClient(transport, config.voters());
            copies = parts.keep(
                    new Copies(config.folder().resolve("copies"), config.reservedBytes(), outdated::release));
            voter = parts.keep(new CatalogServer(
                    config.folder().resolve("catalog"),
                    config.node(),
                    directory,
                    config.credentials(),
                    Libc::bootMillis));
            transport.listen(
                    config.address(),
                    (line, peer, topic) -> topic.equals(CatalogClient.TOPIC)
                            ? voter.open(line, peer)
                            : replicaReceiver(line, peer, topic));
            heads = parts.keep(new Heads(new Neighbourhood(
                    config.node(),
                    transport,
                    catalog,
                    copies,
                    new Endpoint(Credentials.CONTROLLER, config.controllerAddress()))));
            driver = parts.keep(new CsiDriver(
                    config.node(), config.pluginFolder(), config.runFolder(), heads, transport.loop(), machine));
            parts.keep(Daemon.start("report", Set.of(IOException.class), this::reportAndWait));
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private void lockFolder() throws IOException {
        AtomicFile.makeFolder(config.folder());
        parts.keep(LockFile.take(
                config.folder().resolve("lock"),
                () -> new IOException("another storage service uses " + config.folder())));
    }

    public Heads heads() {
        return heads;
    }

    /** Returns the current problem, or an empty string. */
    public String complaint() {
        return complaint;
    }

    /**
     * Returns whether all replicas here were in sync or leaving at some time since the start, so that an upgrade may
     * proceed.
     */
    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /**
     * Lists, one sentence each, what is not in sync on this node now. While it is empty on all nodes, one storage
     * service may restart.
     */
    public List<String> syncProblems() {
        List<VolumeState> here = replicasHere;
        return here == null
                ? List.of(config.node() + " cannot reach the volume catalog")
                : SyncProblems.of(config.node(), here, heads.statuses(), driver.staged());
    }

    private Line.Receiver replicaReceiver(Line line, String peer, String volume) {
        BiConsumer<Call, Consumer<Answer>> copy = copies.open(peer, volume);
        return (id, body) ->
                copy.accept(CopyCodec.readCall(id, body), answer -> line.send(id, out -> CopyCodec.write(out, answer)));
    }

    /** Reports without backoff, to recover quickly from a catalog outage. */
    private Duration reportAndWait() throws InterruptedException {
        try {
            report();
        } catch (IOException e) {
            complaint = String.valueOf(e.getMessage());
        }
        var _ = outdated.tryAcquire(REPORT_MILLIS, TimeUnit.MILLISECONDS);
        return LEAST_PAUSE;
    }

    private void report() throws IOException, InterruptedException {
        outdated.drainPermits();
        catalog.follow(directory.get());
        NodeReport report = new NodeReport(
                config.address(),
                Math.min(copies.measurePlaceableBytes(sharesKernel), copies.leftOf(capacityBytes.getAsLong())),
                copies.syncMicros(),
                copies.usedBytes(),
                copies.failing(),
                heads.statuses(),
                driver.filesBytes(),
                voter.hasEmptyLog(),
                driver.failedMounts(),
                known.unrecovered(),
                copies.snapshotBytes());
        View view;
        try {
            view = catalog.await(new Question.Report(report));
        } catch (IOException e) {
            replicasHere = null;
            if (Libc.bootMillis() - answeredAtMillis < QUIET_MILLIS) {
                return;
            }
            throw e;
        }
        answeredAtMillis = Libc.bootMillis();
        if (!directory.get().hasTrustedVoters()) {
            requireSameCatalog(view.foundedAtMillis());
        } else if (!Voter.isOnControlMachine(config.node())) {
            known.learn(view);
        }
        List<VolumeState> here = Stream.concat(view.volumes().stream(), known.unrecovered().values().stream())
                .filter(volume -> volume.copies().placed().contains(config.node()))
                .toList();
        copies.keep(here);
        replicasHere = here;
        if (here.stream()
                .map(VolumeState::copies)
                .allMatch(all ->
                        all.inStep().containsKey(config.node()) || all.leaving().contains(config.node()))) {
            hasCaughtUp = true;
        }
        Set<String> expected = new HashSet<>(report.heads().keySet());
        expected.removeAll(known.unrecovered().keySet());
        heads.learn(view, expected);
        complaint = "";
    }

    /** A recreated catalog knows none of the replicas here, and would cause their removal. */
    private void requireSameCatalog(long foundedAtMillis) throws IOException {
        Path file = config.folder().resolve("founded");
        String founded = Instant.ofEpochMilli(foundedAtMillis).toString();
        if (!Files.exists(file)) {
            if (foundedAtMillis != 0) {
                AtomicFile.replace(file, founded.getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
            }
        } else if (!Files.readString(file).equals(founded)) {
            throw new IOException("the voters have lost the catalog of " + Files.readString(file)
                    + ": restore their 'catalog' folders; the replicas on this node are kept");
        }
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("statemesh.storage.copies", () -> copies.usedBytes().size())
                .register(registry);
        Gauge.builder("statemesh.storage.copies.failing", () -> copies.failing().size())
                .register(registry);
        Gauge.builder(
                        "statemesh.storage.used",
                        () -> copies.usedBytes().values().stream()
                                .mapToLong(Long::longValue)
                                .sum())
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder(
                        "statemesh.storage.heads.waiting",
                        () -> heads.statuses().values().stream()
                                .filter(head -> !head.serving())
                                .count())
                .register(registry);
    }

    @Override
    public void close() {
        parts.close();
    }
}
