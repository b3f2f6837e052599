// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.block.store.Geometry;

/**
 * Tracks one restore: how much has been delivered, and which extents are lost. A lost extent is replaced only after the
 * volume's status has recorded the loss, so a crash of the controller cannot hide one. Thread-safe.
 */
public final class FillProgress {
    /** Stores occasionally deny an object that they have, or deliver one damaged. */
    static final int READS_BEFORE_LOST = 3;

    private static final long EXTENT_BYTES = Geometry.STANDARD.extentBytes();
    private static final long MAX_STEP_BYTES = 64 * EXTENT_BYTES;

    /** What to do with a request for an extent. */
    enum Verdict {
        READ,
        AWAIT_REPORT,
        REPLACE
    }

    private final BitSet delivered = new BitSet();
    private final Map<Integer, Integer> misses = new HashMap<>();

    /** For each lost extent, the value of {@link #missingBytes} that includes it. */
    private final Map<Integer, Long> lost = new HashMap<>();

    private final List<RestoreStatus.Missing> listed = new ArrayList<>();
    private long earlierBytes;
    private long missingBytes;
    private long reportedBytes;

    /** Continues from what an earlier controller has recorded. */
    public static FillProgress resumed(RestoreStatus stored) {
        FillProgress progress = new FillProgress();
        progress.earlierBytes = stored.doneBytes();
        progress.missingBytes = stored.missingBytes();
        progress.reportedBytes = stored.missingBytes();
        progress.listed.addAll(stored.missing());
        stored.missing()
                .forEach(range -> progress.lost.put((int) (range.offsetBytes() / EXTENT_BYTES), stored.missingBytes()));
        return progress;
    }

    /** Rounds down to a step of 1 %, or of 64 MiB if that is less, to limit the writes to the API server. */
    public static long rounded(long doneBytes, long totalBytes) {
        long step = Math.clamp(totalBytes / 100 / EXTENT_BYTES * EXTENT_BYTES, EXTENT_BYTES, MAX_STEP_BYTES);
        return doneBytes >= totalBytes ? totalBytes : doneBytes / step * step;
    }

    synchronized Verdict verdict(int extent) {
        Long position = lost.get(extent);
        return position == null ? Verdict.READ : position <= reportedBytes ? Verdict.REPLACE : Verdict.AWAIT_REPORT;
    }

    synchronized void delivered(int extent) {
        delivered.set(extent);
        misses.remove(extent);
    }

    synchronized void missed(int extent, String object) {
        if (misses.merge(extent, 1, Integer::sum) < READS_BEFORE_LOST || lost.containsKey(extent)) {
            return;
        }
        missingBytes += EXTENT_BYTES;
        lost.put(extent, missingBytes);
        if (listed.size() < RestoreStatus.MAX_LISTED) {
            listed.add(new RestoreStatus.Missing(extent * EXTENT_BYTES, EXTENT_BYTES, object));
        }
    }

    public synchronized RestoreStatus applyTo(RestoreStatus status) {
        long doneBytes = earlierBytes + delivered.cardinality() * EXTENT_BYTES;
        return status.withProgress(rounded(doneBytes, status.totalBytes()), missingBytes, List.copyOf(listed));
    }

    /** Call this once the API server has stored the status. */
    public synchronized void reported(RestoreStatus stored) {
        reportedBytes = Math.max(reportedBytes, stored.missingBytes());
    }
}
