// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import net.statemesh.block.store.Disk;
import net.statemesh.block.store.DiskException;

/** Files with a page cache. A power cut keeps any of the sectors that were not synced; a sync that fails loses some for good, as on Linux. */
final class FaultyDisk implements Disk {
    private static final int SECTOR_BYTES = 16;
    private static final List<Integer> ROTTING = List.of(DATA, SEALS, LOCATIONS, FIRST_MAP);

    /** The process ends in the middle of what it does. */
    static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static final class File {
        byte[] cached = new byte[0];
        byte[] stored = new byte[0];
        final BitSet dirty = new BitSet();
    }

    private final Map<Integer, File> files = new TreeMap<>();
    private final SplittableRandom random;
    private final boolean ignoresSyncs;
    private int changesUntilDeath;
    private int syncsUntilFailure;
    private boolean isFull;

    FaultyDisk(SplittableRandom random, boolean ignoresSyncs) {
        this.random = random;
        this.ignoresSyncs = ignoresSyncs;
    }

    void dieSoon() {
        changesUntilDeath = random.nextInt(1, 30);
    }

    void failASync() {
        syncsUntilFailure = random.nextInt(1, 10);
    }

    void setFull(boolean full) {
        isFull = full;
    }

    void heal() {
        isFull = false;
        changesUntilDeath = 0;
        syncsUntilFailure = 0;
    }

    void cutPower() {
        for (File file : files.values()) {
            store(file, random.nextDouble());
            file.cached = file.stored.clone();
        }
    }

    void wipe() {
        files.clear();
    }

    /** Changes a bit of what has been lying there. */
    void rot() {
        File file = file(ROTTING.get(random.nextInt(ROTTING.size())));
        if (file.stored.length > 0) {
            int at = random.nextInt(file.stored.length);
            file.stored[at] ^= 1;
            file.cached[at] ^= 1;
        }
    }

    @Override
    public byte[] read(int number, long offset, int length) {
        byte[] cached = file(number).cached;
        return offset >= cached.length
                ? new byte[length]
                : Arrays.copyOfRange(cached, (int) offset, (int) offset + length);
    }

    @Override
    public void write(int number, long offset, byte[] bytes, int from, int length) {
        mayDie();
        boolean fails = isFull && random.nextBoolean();
        int written = fails ? random.nextInt(length / SECTOR_BYTES + 1) * SECTOR_BYTES : length;
        int end = (int) offset + written;
        File file = file(number);
        if (end > file.cached.length) {
            file.cached = Arrays.copyOf(file.cached, end);
        }
        System.arraycopy(bytes, from, file.cached, (int) offset, written);
        file.dirty.set((int) offset / SECTOR_BYTES, Math.ceilDiv(end, SECTOR_BYTES));
        if (fails) {
            throw new DiskException("No space left on device");
        }
    }

    @Override
    public void sync(int number) {
        mayDie();
        if (--syncsUntilFailure == 0) {
            store(file(number), random.nextDouble());
            throw new DiskException("Input/output error");
        }
        if (!ignoresSyncs) {
            store(file(number), 1);
        }
    }

    @Override
    public long length(int number) {
        return file(number).cached.length;
    }

    @Override
    public void discard(int number, long offset, int length) {
        write(number, offset, new byte[length]);
    }

    @Override
    public void delete(int number) {
        mayDie();
        files.remove(number);
    }

    private void store(File file, double share) {
        if (file.stored.length < file.cached.length) {
            file.stored = Arrays.copyOf(file.stored, file.cached.length);
        }
        file.dirty.stream()
                .filter(_ -> random.nextDouble() < share)
                .map(sector -> sector * SECTOR_BYTES)
                .forEach(at -> System.arraycopy(
                        file.cached, at, file.stored, at, Math.min(SECTOR_BYTES, file.cached.length - at)));
        file.dirty.clear();
    }

    private void mayDie() {
        if (--changesUntilDeath == 0) {
            throw new Death();
        }
    }

    private File file(int number) {
        return files.computeIfAbsent(number, _ -> new File());
    }
}
