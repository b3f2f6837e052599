// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CopyStoreTest {
    private static final int LIVE = CopyStore.LIVE;
    private static final int BLOCK_BYTES = 32;
    private static final int EXTENT_BLOCKS = 8;
    private static final int EXTENTS = 3;
    private static final int BLOCKS = EXTENTS * EXTENT_BLOCKS;
    private static final Geometry GEOMETRY = new Geometry(BLOCK_BYTES, EXTENT_BLOCKS, 4_096);

    private MemoryDisk disk = new MemoryDisk();
    private CopyStore store = open();

    private CopyStore open() {
        disk.cutPower();
        CopyStore opened = new CopyStore(disk, GEOMETRY, new SplittableRandom(disk.changes())::nextLong);
        opened.raiseEpoch(1);
        return opened;
    }

    /** Each block is determined by its content, a number. 0 is a hole. */
    private static Blocks blocks(long... contents) {
        Blocks blocks =
                new Blocks(new byte[contents.length * Blocks.SEAL_BYTES], new byte[contents.length * BLOCK_BYTES]);
        for (int i = 0; i < contents.length; i++) {
            if (contents[i] != 0) {
                ByteBuffer.wrap(blocks.seals())
                        .putLong(
                                i * Blocks.SEAL_BYTES + Blocks.NONCE_BYTES,
                                new SplittableRandom(contents[i]).nextLong());
                ByteBuffer.wrap(blocks.data()).putLong(i * BLOCK_BYTES, contents[i]);
                blocks.setChecksum(i);
            }
        }
        return blocks;
    }

    private static long[] repeated(long content, int count) {
        long[] contents = new long[count];
        Arrays.fill(contents, content);
        return contents;
    }

    private long[] contents(int view) {
        return IntStream.range(0, BLOCKS)
                .mapToObj(block -> store.read(view, block, 1).orElseThrow())
                .mapToLong(
                        one -> one.isHole(0) ? 0 : ByteBuffer.wrap(one.data()).getLong())
                .toArray();
    }

    private void fill(long content) {
        for (int extent = 0; extent < EXTENTS; extent++) {
            store.write(LIVE, GEOMETRY.firstBlockOf(extent), blocks(repeated(content, EXTENT_BLOCKS)));
        }
    }

    private int format() {
        return ByteBuffer.wrap(disk.read(Disk.LABEL, Integer.BYTES, Integer.BYTES))
                .getInt();
    }

    @Test
    void snapshotStoresOnlyTheBlocksThatChanged() {
        fill(1);
        store.cut(1);
        assertThat(store.snapshotBytes()).isZero();

        for (int extent = 0; extent < EXTENTS; extent++) {
            store.write(LIVE, GEOMETRY.firstBlockOf(extent) + 1, blocks(2));
            store.write(LIVE, GEOMETRY.firstBlockOf(extent) + 1, blocks(3));
        }
        store.commit();

        assertThat(store.snapshotBytes()).isEqualTo(EXTENTS * BLOCK_BYTES);
        store = open();
        assertThat(store.snapshotBytes()).isEqualTo(EXTENTS * BLOCK_BYTES);
        assertThat(contents(1)).containsOnly(1);
    }

    @Test
    void blockThatManySnapshotsNeedIsStoredOnce() {
        fill(1);
        for (int snapshot = 1; snapshot <= 5; snapshot++) {
            store.cut(snapshot);
            store.write(LIVE, snapshot, blocks(2));
        }
        store.write(LIVE, 0, blocks(2));

        assertThat(store.snapshotBytes()).isEqualTo(6 * BLOCK_BYTES);
    }

    @Test
    void shortLivedSnapshotsLeaveOnlyWhatAnOldOneNeeds() {
        fill(1);
        store.cut(1);
        for (int snapshot = 2; snapshot < 50; snapshot++) {
            store.cut(snapshot);
            store.write(LIVE, snapshot % 4, blocks(snapshot));
            store.keep(List.of(1));
        }

        assertThat(store.snapshotBytes()).isEqualTo(4 * BLOCK_BYTES);
        assertThat(contents(1)).containsOnly(1);
    }

    @Test
    void rebuiltSnapshotBorrowsFromTheLiveVolume() {
        fill(1);
        store.keep(List.of(1));
        store.write(1, 0, blocks(1, 1, 7, 1, 0, 1, 1, 1));
        store.write(LIVE, 0, blocks(2));

        assertThat(store.snapshotBytes()).isEqualTo(2 * BLOCK_BYTES);
        assertThat(contents(1)).startsWith(1, 1, 7, 1, 0, 1, 1, 1);
    }

    @Test
    void damagedLocationsAffectOnlyTheirSnapshotUntilItIsRepaired() {
        fill(1);
        store.cut(1);
        store.write(LIVE, 0, blocks(2));
        store.commit();
        store = open();
        disk.corrupt(Disk.LOCATIONS, (int) disk.length(Disk.LOCATIONS) - 10);
        store = open();
        store.write(LIVE, 1, blocks(3));

        assertThat(store.read(1, 0, 1)).isEmpty();
        assertThat(store.digests(1, 0, 1)).containsExactly(Blocks.DAMAGED);
        store.write(1, 0, blocks(repeated(1, EXTENT_BLOCKS)));
        assertThat(contents(1)).containsOnly(1);
        assertThat(contents(LIVE)).startsWith(2, 3, 1);
    }

    @Test
    void changeToFormatTwoSurvivesAPowerCutAtEveryStep() {
        boolean wasInterrupted = true;
        for (int step = 1; wasInterrupted; step++) {
            disk = new MemoryDisk();
            store = open();
            fill(1);
            store.cut(1);
            store = open();
            assertThat(format()).isEqualTo(1);

            disk.failAtChange(step);
            try {
                store.write(LIVE, 0, blocks(2));
                store.commit();
                wasInterrupted = false;
            } catch (DiskException _) {
                // The power fails here.
            }
            disk.failAtChange(0);
            disk.cutPower();
            int formatBeforeReplay = format();
            store = open();

            assertThat(contents(1)).as("step %d", step).containsOnly(1);
            long first = contents(LIVE)[0];
            assertThat(first).as("step %d", step).isIn(wasInterrupted ? List.of(1L, 2L) : List.of(2L));
            assertThat(first == 1 || formatBeforeReplay == 2)
                    .as("an earlier release refuses the replica after step %d", step)
                    .isTrue();
        }
    }

    @Test
    @Tag("property")
    @Tag("slow")
    void allViewsMatchAModelAndRemovedSnapshotsFreeTheirSpace() {
        for (int seed = 1; seed <= 40; seed++) {
            disk = new MemoryDisk();
            store = open();
            SplittableRandom random = new SplittableRandom(seed);
            Map<Integer, long[]> model = new TreeMap<>(Map.of(LIVE, new long[BLOCKS]));
            for (int step = 1; step <= 200; step++) {
                act(random, model, step);
                if (random.nextInt(10) == 0) {
                    String where = "seed " + seed + ", step " + step;
                    model.forEach((view, expected) ->
                            assertThat(contents(view)).as(where).isEqualTo(expected));
                }
            }
            store.keep(List.of());
            assertThat(store.snapshotBytes()).as("seed %d", seed).isZero();
            store.erase(0, BLOCKS);
            assertThat(store.usedBytes()).as("seed %d", seed).isZero();
        }
    }

    private void act(SplittableRandom random, Map<Integer, long[]> model, int step) {
        List<Integer> views = new ArrayList<>(model.keySet());
        int view = views.get(random.nextInt(views.size()));
        int first = random.nextInt(BLOCKS);
        int count = random.nextInt(1, GEOMETRY.blocksLeftInExtent(first) + 1);
        int start = first - first % EXTENT_BLOCKS;
        switch (random.nextInt(14)) {
            case 0, 1 -> {
                store.cut(step);
                model.put(step, model.get(LIVE).clone());
            }
            case 2 -> {
                model.keySet().removeIf(each -> each == view && each != LIVE);
                store.keep(model.keySet().stream().filter(each -> each != LIVE).toList());
            }
            case 3 -> {
                store.erase(first, count);
                Arrays.fill(model.get(LIVE), first, first + count, 0);
            }
            case 4 -> {
                long used = store.usedBytes();
                store.commit();
                store = open();
                assertThat(store.usedBytes()).isEqualTo(used);
            }
            case 5 -> {
                long[] other = model.get(views.get(random.nextInt(views.size())));
                long digest = Blocks.digest(blocks(Arrays.copyOfRange(other, start, start + EXTENT_BLOCKS))
                        .seals());
                assertThat(store.adopt(view, start / EXTENT_BLOCKS, digest)).isTrue();
                System.arraycopy(other, start, model.get(view), start, EXTENT_BLOCKS);
            }
            case 6 -> {
                long[] similar = Arrays.copyOfRange(model.get(LIVE), start, start + EXTENT_BLOCKS);
                similar[first - start] = step;
                write(model, view, start, similar);
            }
            case 7 -> write(model, view, first, repeated(step, count));
            default -> write(model, LIVE, first, repeated(step, random.nextBoolean() ? 1 : count));
        }
    }

    private void write(Map<Integer, long[]> model, int view, int first, long[] contents) {
        store.write(view, first, blocks(contents));
        System.arraycopy(contents, 0, model.get(view), first, contents.length);
    }
}
