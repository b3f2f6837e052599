// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Line;
import net.statemesh.storage.wire.Transport;

/** Gives heads the extents of volumes that are filling, sealed with the new volume's key: no node ever has the key of a bucket or of another volume. */
public final class FillServer implements Transport.Service {
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final int READS_PER_LINE = 8;
    private static final int MAX_WAITING_PER_LINE = 1_024;

    private record Offer(Source source, String key) {}

    private final Map<String, Offer> offers = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    /** The source is closed when the offer ends: by {@link #withdraw}, or by its first failure. */
    public void offer(String volume, Source source, String key) {
        offers.put(volume, new Offer(source, key));
    }

    public boolean offers(String volume) {
        return offers.containsKey(volume);
    }

    public void withdraw(String volume) {
        Optional.ofNullable(offers.remove(volume)).ifPresent(offer -> offer.source.close());
        failures.remove(volume);
    }

    /** Of the last read; empty when it went well. */
    public String failure(String volume) {
        return failures.getOrDefault(volume, "");
    }

    @Override
    public Line.Receiver open(Line line, String peer, String volume) {
        Semaphore turns = new Semaphore(READS_PER_LINE);
        return (id, body) -> {
            int extent = body.readInt();
            if (extent < 0 || turns.getQueueLength() > MAX_WAITING_PER_LINE) {
                throw new IllegalArgumentException(peer + " asks for too much, or for extent " + extent);
            }
            Thread.startVirtualThread(() -> {
                turns.acquireUninterruptibly();
                Answer answer = answer(volume, extent);
                line.send(id, out -> CopyCodec.write(out, answer));
                turns.release();
            });
        };
    }

    private Answer answer(String volume, int extent) {
        Offer offer = offers.get(volume);
        if (offer == null) {
            return Answer.Plain.WAIT;
        }
        int next = offer.source.extents().nextSetBit(extent);
        if (next != extent) {
            return new Answer.Verified(next < 0 ? GEOMETRY.extentsIn(VolumeState.MAX_BYTES) : next);
        }
        try {
            byte[] clear = offer.source.read(extent);
            failures.remove(volume);
            return new Answer.Data(
                    new VolumeKey(offer.key).seal(GEOMETRY.firstBlockOf(extent), clear, 0, GEOMETRY.extentBlocks()));
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (offers.remove(volume, offer)) { // copies may have moved, or a bucket's key has changed
                failures.put(volume, String.valueOf(e.getMessage()));
                offer.source.close();
            }
            return new Answer.Failed("its source fails: statemesh volumes info");
        }
    }
}
