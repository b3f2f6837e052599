// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.disk;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Disk;
import net.statemesh.block.store.Geometry;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.DiskReserve;
import net.statemesh.machine.DnsNames;
import net.statemesh.storage.wire.Credentials;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the replicas that the catalog places on this node. Each accepts only its primary, probes, and the
 * controller's snapshot reads. It is thread-safe, but only one thread calls {@link #keep}.
 */
public final class Copies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copies.class);
    private static final int SYNCS_MEASURED = 31;

    private record Placed(CopyWorker worker, VolumeState.Term term) {}

    private final Path folder;
    private final long reservedBytes;
    private final Runnable outdated;
    private final long startMillis = Libc.bootMillis();
    private final long syncMicros;
    private final FileStore store;
    private final Map<String, Placed> placed = new ConcurrentHashMap<>();
    private volatile long freeBytes;

    /**
     * Measures the disk's sync latency.
     *
     * @param reservedBytes disk space that replicas must leave free
     * @param outdated runs when a caller seems to know a newer catalog state
     */
    public Copies(Path folder, long reservedBytes, Runnable outdated) throws IOException {
        AtomicFile.makeFolder(folder);
        this.folder = folder;
        this.reservedBytes = reservedBytes;
        this.outdated = outdated;
        store = Files.getFileStore(folder);
        syncMicros = measureSyncMicros(folder.resolveSibling("probe"));
    }

    /** Returns the median. The file is kept, so that a full disk can be measured again. */
    private static long measureSyncMicros(Path folder) {
        try (FileDisk probe = new FileDisk(folder)) {
            return LongStream.generate(() -> {
                        long before = System.nanoTime();
                        probe.write(Disk.DATA, 0, new byte[Geometry.STANDARD.blockBytes()]);
                        probe.sync(Disk.DATA);
                        return TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - before);
                    })
                    .limit(SYNCS_MEASURED)
                    .sorted()
                    .toArray()[SYNCS_MEASURED / 2];
        }
    }

    public long syncMicros() {
        return syncMicros;
    }

    /** Measures the free space beyond the reserve. Writes are rejected unless the last result was positive. */
    public long measureFreeBytes() throws IOException {
        freeBytes = Math.max(0, store.getUsableSpace() - reservedBytes);
        return freeBytes;
    }

    /** Measures the free space that placement may promise. It ends where the kubelet begins to evict pods. */
    public long measurePlaceableBytes(boolean sharesKernel) throws IOException {
        long marginBytes = Math.max(0, DiskReserve.ofNode(store.getTotalSpace(), sharesKernel) - reservedBytes);
        return Math.max(0, measureFreeBytes() - marginBytes);
    }

    /** Returns what the replicas leave of an operator's limit. It restricts placement, but never a write. */
    public long leftOf(long capacityBytes) {
        return Math.max(
                0,
                capacityBytes
                        - usedBytes().values().stream()
                                .mapToLong(Long::longValue)
                                .sum());
    }

    public Map<String, Long> usedBytes() {
        return byVolume(CopyWorker::usedBytes);
    }

    public Map<String, Long> snapshotBytes() {
        return byVolume(CopyWorker::snapshotBytes);
    }

    private Map<String, Long> byVolume(ToLongFunction<CopyWorker> amount) {
        return placed.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> amount.applyAsLong(each.getValue().worker)));
    }

    public Set<String> failing() {
        return placed.entrySet().stream()
                .filter(each -> freeBytes == 0 || each.getValue().worker.fails())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Opens the replicas of these volumes, and deletes all others. */
    public void keep(List<VolumeState> volumes) throws IOException {
        Set<String> unwanted = new HashSet<>(placed.keySet());
        try (Stream<Path> present = Files.list(folder)) {
            present.map(path -> path.getFileName().toString())
                    .filter(DnsNames::isLabel)
                    .forEach(unwanted::add);
        }
        for (VolumeState volume : volumes) {
            unwanted.remove(volume.id());
            if (DnsNames.isLabel(volume.id())) {
                placed.compute(
                        volume.id(),
                        (id, old) -> new Placed(
                                old != null ? old.worker : new CopyWorker(folder.resolve(id), startMillis),
                                volume.term()));
            }
        }
        for (String id : unwanted) {
            Optional.ofNullable(placed.remove(id)).ifPresent(old -> old.worker.close());
            new FileDisk(folder.resolve(id)).destroy();
            LOG.info("event=replica-removed volume={} why=\"the catalog does not place it on this node\"", id);
        }
    }

    /**
     * Returns the handler for one authenticated connection. Its calls must have valid ranges and must not overlap.
     * Callbacks may run on any thread.
     */
    public BiConsumer<Call, Consumer<Answer>> open(String peer, String volume) {
        return new BiConsumer<>() {
            // The latest epoch in which the peer was the primary, or 0 if there is none.
            private long grantedEpoch;

            @Override
            public void accept(Call call, Consumer<Answer> answered) {
                Placed copy = placed.get(volume);
                if (copy != null && copy.term.head().equals(peer) && call.epoch() == copy.term.epoch()) {
                    grantedEpoch = Math.max(grantedEpoch, call.epoch());
                }
                boolean isFromPrimary = grantedEpoch > 0 && call.epoch() == grantedEpoch;
                if (copy == null || call.epoch() > copy.term.epoch()) {
                    outdated.run();
                    answered.accept(
                            call.request() instanceof Request.Probe ? new Answer.Holder("") : Answer.Plain.WAIT);
                } else if (!isFromPrimary && !isForReaders(call, peer)) {
                    answered.accept(Answer.Plain.FENCED);
                } else if (freeBytes == 0 && call.request() instanceof Request.Write) {
                    answered.accept(new Answer.Failed("its disk is full"));
                } else {
                    copy.worker.submit(call, answered);
                }
            }
        };
    }

    private static boolean isForReaders(Call call, String peer) {
        return call.epoch() == 0 && (call.request() instanceof Request.Probe || peer.equals(Credentials.CONTROLLER));
    }

    @Override
    public void close() {
        placed.values().forEach(each -> each.worker.close());
    }
}
