// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JournalTest {
    private static final int BLOCK = 64;
    private static final Geometry GEOMETRY = new Geometry(BLOCK, 4, 4 * BLOCK);

    /** A header and two changes of three bytes each. */
    private static final int RECORD_BYTES = 16 + 2 * (16 + 3);

    private final Random random = new Random(1);
    private MemoryDisk disk = new MemoryDisk();
    private Journal journal = open();

    private Journal open() {
        return new Journal(disk, GEOMETRY, random::nextLong);
    }

    private void recover() {
        disk.cutPower();
        journal = open();
    }

    private void add(String text) {
        journal.add(Disk.DATA, 0, text.getBytes(StandardCharsets.US_ASCII));
        journal.add(Disk.SEALS, 0, text.getBytes(StandardCharsets.US_ASCII));
    }

    private void commit(String text) {
        add(text);
        journal.commit(() -> {});
    }

    private List<String> files() {
        return Stream.of(Disk.DATA, Disk.SEALS)
                .map(file -> new String(disk.read(file, 0, 3), StandardCharsets.US_ASCII))
                .toList();
    }

    @Test
    void committedChangesSurviveAPowerCutAndUncommittedOnesLeaveNoTrace() {
        commit("one");
        commit("two");
        add("bad");
        assertThat(files()).containsOnly("two");

        recover();

        assertThat(files()).containsOnly("two");
    }

    @Test
    void changeIsDurableWhenItIsAcknowledged() {
        add("one");

        assertThatThrownBy(() -> journal.commit(() -> {
                    throw new DiskException("the power fails here");
                }))
                .isInstanceOf(DiskException.class);
        recover();

        assertThat(files()).containsOnly("one");
    }

    @Test
    void recordThatIsTornAtAnyByteIsDroppedWithAllThatFollow() {
        for (int torn = 0; torn < RECORD_BYTES; torn++) {
            disk = new MemoryDisk();
            journal = open();
            List.of("one", "two", "end").forEach(this::commit);
            disk.corrupt(Disk.JOURNAL, 2 * BLOCK + torn);

            recover();

            assertThat(files()).as("byte %d of the second record", torn).containsOnly("one");
        }
    }

    @Test
    void recordBehindATornOneDoesNotReturnWhenTheGapIsFilled() {
        List.of("one", "two", "old").forEach(this::commit);
        disk.corrupt(Disk.JOURNAL, 2 * BLOCK + 20);
        recover();
        commit("new");
        commit("end");

        recover();

        assertThat(files()).containsOnly("end");
    }

    @Test
    void newHeaderInFrontOfAnOldBodyIsNotARecord() {
        commit("old");
        commit("now");
        journal.checkpoint();
        disk.write(Disk.JOURNAL, BLOCK, disk.read(Disk.JOURNAL, 0, Long.BYTES));
        disk.sync(Disk.JOURNAL);

        recover();

        assertThat(files()).containsOnly("now");
    }

    @Test
    void checkpointMakesTheFilesDurableEvenIfItsOwnHeaderIsTorn() {
        commit("one");
        commit("two");
        assertThat(journal.isFull()).isFalse();
        commit("end");
        assertThat(journal.isFull()).isTrue();

        journal.checkpoint();
        assertThat(journal.isFull()).isFalse();
        disk.corrupt(Disk.JOURNAL, 3);
        recover();

        assertThat(files()).containsOnly("end");
    }

    @Test
    void failedSyncIsNotAcknowledgedAndReopeningMakesWhatItShowsDurable() {
        AtomicBoolean isAcknowledged = new AtomicBoolean();
        add("one");
        disk.failNextSync();

        assertThatThrownBy(() -> journal.commit(() -> isAcknowledged.set(true))).isInstanceOf(DiskException.class);
        assertThat(isAcknowledged).isFalse();

        journal = open();
        assertThat(files()).containsOnly("one");
        recover();
        assertThat(files()).containsOnly("one");
    }

    @Test
    void recordOfSeveralBlocksIsRedone() {
        byte[] large = new byte[5 * BLOCK + 7];
        random.nextBytes(large);
        journal.add(Disk.DATA, 100, large);
        journal.commit(() -> {});
        commit("end");

        recover();

        assertThat(disk.read(Disk.DATA, 100, large.length)).isEqualTo(large);
        assertThat(files()).containsOnly("end");
    }
}
