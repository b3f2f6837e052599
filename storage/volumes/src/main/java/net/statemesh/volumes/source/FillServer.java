// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Line;
import net.statemesh.storage.wire.Transport;

/**
 * Serves the extents of volumes that are being restored to their primaries. It encrypts them with the new volume's key,
 * so no node ever holds the key of a bucket or of another volume. A connection may read once the catalog has named its
 * peer as the volume's primary, and is not checked again.
 *
 * <p>Thread-safe, but offers and withdrawals of one volume must not overlap. Each request has its own virtual thread.
 */
public final class FillServer implements Transport.Service {
    private static final Geometry GEOMETRY = Geometry.STANDARD;

    /** More than a primary fetches in the background, so that the application's own reads need not queue. */
    private static final int READS_PER_LINE = 24;

    /** A primary that times out reconnects while its earlier reads are still being retried. */
    private static final int MAX_READS_PER_VOLUME = 2 * READS_PER_LINE;

    private static final int MAX_WAITING_PER_LINE = 1_024;

    @FunctionalInterface
    public interface Catalog {
        Optional<VolumeState> find(String volume) throws IOException, InterruptedException;
    }

    private static final class Offer {
        final Source source;
        final String key;
        final FillProgress progress;
        final Semaphore reads;
        volatile boolean hasFailed;

        Offer(Source source, String key, FillProgress progress, Semaphore reads) {
            this.source = source;
            this.key = key;
            this.progress = progress;
            this.reads = reads;
        }
    }

    private final Catalog catalog;
    private final Map<String, Offer> offers = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    /** Creates a server without a catalog, which refuses every peer. */
    public FillServer() {
        this(_ -> Optional.empty());
    }

    public FillServer(Catalog catalog) {
        this.catalog = catalog;
    }

    /** Serves a volume from this source, which is closed when it is replaced or withdrawn, even during reads. */
    public void offer(String volume, Source source, String key) {
        offer(volume, source, key, progress(volume).orElseGet(FillProgress::new));
    }

    public void offer(String volume, Source source, String key, FillProgress progress) {
        Offer old = offers.get(volume);
        Semaphore reads = old == null ? new Semaphore(MAX_READS_PER_VOLUME) : old.reads;
        offers.put(volume, new Offer(source, key, progress, reads));
        if (old != null) {
            old.source.close();
        }
    }

    /**
     * False also after a read has failed. The source keeps serving, but should be opened again: replicas may have
     * moved, or credentials changed.
     */
    public boolean offers(String volume) {
        Offer offer = offers.get(volume);
        return offer != null && !offer.hasFailed;
    }

    public Optional<FillProgress> progress(String volume) {
        return Optional.ofNullable(offers.get(volume)).map(offer -> offer.progress);
    }

    public void withdraw(String volume) {
        Optional.ofNullable(offers.remove(volume)).ifPresent(offer -> offer.source.close());
        failures.remove(volume);
    }

    /** Why the last read failed; empty if it succeeded or found the object lost. */
    public String failure(String volume) {
        return failures.getOrDefault(volume, "");
    }

    @Override
    public Line.Receiver open(Line line, String peer, String volume) {
        Semaphore turns = new Semaphore(READS_PER_LINE);
        IntFunction<Answer> extents = extentsFor(peer, volume);
        return (id, body) -> {
            int extent = body.readInt();
            if (extent < 0 || turns.getQueueLength() > MAX_WAITING_PER_LINE) {
                throw new IllegalArgumentException(peer + " sent too many requests, or asked for extent " + extent);
            }
            Thread.startVirtualThread(() -> {
                turns.acquireUninterruptibly();
                Answer answer = line.isClosed() ? Answer.Plain.WAIT : extents.apply(extent);
                line.send(id, out -> CopyCodec.write(out, answer));
                turns.release();
            });
        };
    }

    IntFunction<Answer> extentsFor(String peer, String volume) {
        AtomicBoolean isPrimary = new AtomicBoolean();
        return extent -> {
            if (!isPrimary.get() && offers.containsKey(volume) && isPrimary(peer, volume)) {
                isPrimary.set(true);
            }
            return isPrimary.get() ? answer(volume, extent) : Answer.Plain.WAIT;
        };
    }

    private boolean isPrimary(String peer, String volume) {
        try {
            return catalog.find(volume)
                    .filter(state -> state.term().head().equals(peer))
                    .isPresent();
        } catch (IOException | InterruptedException _) {
            return false; // The peer asks again.
        }
    }

    Answer answer(String volume, int extent) {
        Offer offer = offers.get(volume);
        if (offer == null) {
            return Answer.Plain.WAIT;
        }
        int next = offer.source.extents().nextSetBit(extent);
        if (next != extent) {
            return new Answer.Verified(next < 0 ? GEOMETRY.extentsIn(VolumeState.MAX_BYTES) : next);
        }
        return switch (offer.progress.verdict(extent)) {
            case READ -> read(volume, offer, extent);
            case AWAIT_REPORT -> Answer.Plain.WAIT;
            case REPLACE -> deliver(offer, extent, lostData());
        };
    }

    private Answer read(String volume, Offer offer, int extent) {
        if (!offer.reads.tryAcquire()) {
            return Answer.Plain.WAIT;
        }
        try {
            byte[] clear = offer.source.read(extent);
            failures.remove(volume);
            return deliver(offer, extent, clear);
        } catch (LostExtentException e) {
            failures.remove(volume);
            offer.progress.missed(extent, e.object());
            return Answer.Plain.WAIT;
        } catch (IOException | InterruptedException | RuntimeException e) {
            offer.hasFailed = true;
            if (offer.equals(offers.get(volume))) {
                failures.put(volume, String.valueOf(e.getMessage()));
            }
            return new Answer.Failed("the source cannot be read; statemesh volumes info shows why");
        } finally {
            offer.reads.release();
        }
    }

    private static Answer deliver(Offer offer, int extent, byte[] clear) {
        offer.progress.delivered(extent);
        return new Answer.Data(
                new VolumeKey(offer.key).seal(GEOMETRY.firstBlockOf(extent), clear, 0, GEOMETRY.extentBlocks()));
    }

    /** Not zeros: databases accept those as empty pages, and a volume that begins with zeros would be formatted. */
    private static byte[] lostData() {
        byte[] text = (RestoreStatus.LOST_DATA + "\n").getBytes(StandardCharsets.US_ASCII);
        byte[] clear = new byte[GEOMETRY.extentBytes()];
        for (int i = 0; i < clear.length; i++) {
            clear[i] = text[i % text.length];
        }
        return clear;
    }
}
