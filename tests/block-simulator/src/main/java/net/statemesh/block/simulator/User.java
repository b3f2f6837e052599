// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.statemesh.block.head.Head;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;

/** Reads, writes and erases through one head, several things at a time. */
final class User {
    private static final int DEPTH = 4;
    private static final Geometry GEOMETRY = VolumeWorld.GEOMETRY;

    private final Head head;
    private final Judge judge;
    private final SplittableRandom random;
    private final long epoch;
    private int changing;
    private int reading;

    User(Head head, Judge judge, SplittableRandom random) {
        this.head = head;
        this.judge = judge;
        this.random = random;
        epoch = head.volume().term().epoch();
    }

    void act() {
        long blocks = head.volume().sizeBytes() / GEOMETRY.blockBytes();
        long first = random.nextLong(blocks);
        int count = random.nextInt(GEOMETRY.blocksLeftInExtent(first)) + 1;
        if (random.nextBoolean()) {
            if (reading < DEPTH) {
                read(first, count);
            }
        } else if (changing < DEPTH && random.nextInt(10) == 0) {
            int erased = (int) Math.min(blocks - first, 3L * count);
            head.erase(first, erased, change(first, erased, 0));
        } else if (changing < DEPTH) {
            long content = judge.now();
            head.write(first, blocks(content, count), change(first, count, content));
        }
    }

    void readAll() {
        for (int extent = 0; extent < GEOMETRY.extentsIn(head.volume().sizeBytes()); extent++) {
            read(GEOMETRY.firstBlockOf(extent), GEOMETRY.extentBlocks());
        }
    }

    boolean waits() {
        return changing + reading > 0;
    }

    private Runnable change(long first, int count, long content) {
        changing++;
        Runnable acknowledged = judge.change(epoch, first, count, content);
        return () -> {
            changing--;
            acknowledged.run();
        };
    }

    private void read(long first, int count) {
        reading++;
        long begun = judge.now();
        List<Long> contents = new ArrayList<>();
        head.read(first, count, blocks -> contents.addAll(contents(blocks)), found -> {
            reading--;
            if (!found) {
                throw new Violation("no copy can read block " + first);
            }
            for (int i = 0; i < count; i++) {
                judge.read(epoch, begun, first + i, contents.get(i));
            }
        });
    }

    private Blocks blocks(long content, int count) {
        Blocks blocks = new Blocks(new byte[count * Blocks.SEAL_BYTES], new byte[count * GEOMETRY.blockBytes()]);
        random.nextBytes(blocks.seals());
        random.nextBytes(blocks.data());
        for (int i = 0; i < count; i++) {
            ByteBuffer.wrap(blocks.data()).putLong(i * GEOMETRY.blockBytes(), content);
            blocks.setChecksum(i);
        }
        return blocks;
    }

    static List<Long> contents(Blocks blocks) {
        return IntStream.range(0, blocks.count())
                .mapToObj(i ->
                        blocks.isHole(i) ? 0 : ByteBuffer.wrap(blocks.data()).getLong(i * GEOMETRY.blockBytes()))
                .toList();
    }
}
