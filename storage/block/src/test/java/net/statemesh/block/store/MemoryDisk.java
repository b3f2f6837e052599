// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** Files in memory. A power cut keeps only what was synced. */
final class MemoryDisk implements Disk {
    private final Map<Integer, byte[]> visible = new HashMap<>();
    private final Map<Integer, byte[]> durable = new HashMap<>();
    private final Map<Integer, Set<Integer>> dirty = new HashMap<>();
    private boolean failsNextSync;
    private int changes;
    private int failingChange;

    /** Counts writes and syncs. */
    int changes() {
        return changes;
    }

    /** Lets a later write or sync fail without effect: 1 is the next one, and 0 is none. */
    void failAtChange(int number) {
        failingChange = changes + number;
    }

    private void countChange() {
        if (++changes == failingChange) {
            throw new DiskException("the power failed");
        }
    }

    /** Like Linux after an I/O error, a failed sync leaves the data visible and never writes it. */
    void failNextSync() {
        failsNextSync = true;
    }

    void cutPower() {
        visible.clear();
        dirty.clear();
        durable.forEach((file, bytes) -> visible.put(file, bytes.clone()));
    }

    /** Inverts one byte on the medium. */
    void corrupt(int file, int offset) {
        write(file, offset, new byte[] {(byte) ~read(file, offset, 1)[0]});
        sync(file);
    }

    private static byte[] withLength(Map<Integer, byte[]> files, int file, long length) {
        byte[] bytes = files.getOrDefault(file, new byte[0]);
        files.put(file, bytes.length < length ? Arrays.copyOf(bytes, (int) length) : bytes);
        return files.get(file);
    }

    @Override
    public byte[] read(int file, long offset, int length) {
        byte[] bytes = visible.getOrDefault(file, new byte[0]);
        return offset > bytes.length
                ? new byte[length]
                : Arrays.copyOfRange(bytes, (int) offset, (int) offset + length);
    }

    @Override
    public void write(int file, long offset, byte[] bytes, int from, int length) {
        countChange();
        System.arraycopy(bytes, from, withLength(visible, file, offset + length), (int) offset, length);
        IntStream.range((int) offset, (int) offset + length)
                .forEach(dirty.computeIfAbsent(file, _ -> new HashSet<>())::add);
    }

    @Override
    public void sync(int file) {
        countChange();
        Set<Integer> offsets = Objects.requireNonNullElse(dirty.remove(file), Set.of());
        if (failsNextSync) {
            failsNextSync = false;
            throw new DiskException("sync failed");
        }
        byte[] target = withLength(durable, file, length(file));
        offsets.forEach(offset -> target[offset] = visible.get(file)[offset]);
    }

    @Override
    public long length(int file) {
        return visible.getOrDefault(file, new byte[0]).length;
    }

    @Override
    public void discard(int file, long offset, int length) {
        write(file, offset, new byte[length]);
    }

    @Override
    public void delete(int file) {
        visible.remove(file);
        durable.remove(file);
        dirty.remove(file);
    }
}
