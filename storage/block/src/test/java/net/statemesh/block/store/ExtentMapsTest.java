// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.statemesh.block.store.ExtentMaps.Extent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExtentMapsTest {
    private static final int LIVE = CopyStore.LIVE;
    private static final int SNAPSHOT = 1;
    private static final int ENTRY_BYTES = 16;

    private final MemoryDisk disk = new MemoryDisk();
    private final Random random = new Random(1);
    private Journal journal;
    private ExtentMaps maps;

    @BeforeEach
    void recover() {
        disk.cutPower();
        journal = new Journal(disk, new Geometry(64, 4, 1024), random::nextLong);
        maps = new ExtentMaps(disk, journal);
    }

    private void commit(int view, int extent, Extent entry) {
        maps.set(view, extent, entry);
        journal.commit(() -> {});
        maps.afterCommit();
    }

    private List<Integer> slots(int view) {
        List<Integer> slots = new ArrayList<>();
        maps.forEachSlot(view, slots::add);
        return slots;
    }

    @Test
    void extentThatWasNeverWrittenIsAbsentAndNotDamaged() {
        commit(LIVE, 5, new Extent(1, 11));

        assertThat(List.of(maps.get(LIVE, 0), maps.get(LIVE, 99), maps.get(SNAPSHOT, 5)))
                .containsOnly(Extent.ABSENT);
        assertThat(maps.end(LIVE)).isEqualTo(6);
    }

    @Test
    void entryIsVisibleAtOnceAndDurableOnlyAfterACommit() {
        commit(LIVE, 0, new Extent(1, 11));
        maps.set(LIVE, 0, new Extent(2, 22));

        assertThat(maps.get(LIVE, 0)).isEqualTo(new Extent(2, 22));
        assertThat(maps.committed(LIVE, 0, 1)).containsExactly(new Extent(1, 11));

        recover();
        assertThat(maps.get(LIVE, 0)).isEqualTo(new Extent(1, 11));
    }

    @Test
    void corruptionOfAnyByteMarksThatEntryAsDamagedAndPointsToNoSlot() {
        commit(LIVE, 0, new Extent(7, 0x0123456789abcdefL));
        commit(LIVE, 1, new Extent(8, 88));

        for (int offset = 0; offset < ENTRY_BYTES; offset++) {
            disk.corrupt(Disk.FIRST_MAP + LIVE, offset);

            assertThat(maps.get(LIVE, 0).isDamaged()).as("byte %d", offset).isTrue();
            assertThat(slots(LIVE)).containsExactly(8);
            disk.corrupt(Disk.FIRST_MAP + LIVE, offset);
        }
    }

    @Test
    void damagedExtentKeepsItsSlot() {
        commit(LIVE, 0, new Extent(3, 33).damaged());

        assertThat(maps.get(LIVE, 0).isDamaged()).isTrue();
        assertThat(slots(LIVE)).containsExactly(3);
    }

    @Test
    void copyCoversAllPagesIsDurableAndIsIndependentOfItsSource() {
        commit(LIVE, 0, new Extent(1, 11));
        commit(LIVE, 4095, new Extent(2, 22));
        commit(LIVE, 4096, new Extent(3, 33));

        maps.copy(LIVE, SNAPSHOT);
        commit(LIVE, 4096, Extent.ABSENT);
        recover();

        assertThat(slots(SNAPSHOT)).containsExactly(1, 2, 3);
        assertThat(slots(LIVE)).containsExactly(1, 2);

        maps.delete(SNAPSHOT);
        assertThat(maps.end(SNAPSHOT)).isZero();
        assertThat(slots(LIVE)).containsExactly(1, 2);
    }
}
