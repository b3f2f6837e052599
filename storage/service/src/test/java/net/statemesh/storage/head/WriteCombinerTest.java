// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import org.junit.jupiter.api.Test;

/** An extent has eight blocks of one byte. */
class WriteCombinerTest {
    private static final Geometry GEOMETRY = new Geometry(1, 8, 0);

    private record Sent(int first, Blocks blocks, CompletableFuture<Boolean> durable) {}

    private final List<Sent> sent = new ArrayList<>();
    private final Queue<Runnable> afterTurn = new ArrayDeque<>();
    private final Queue<Runnable> timeouts = new ArrayDeque<>();
    private final WriteCombiner combiner = new WriteCombiner(
            GEOMETRY,
            (first, blocks) -> {
                sent.add(new Sent((int) first, blocks, new CompletableFuture<>()));
                return sent.getLast().durable;
            },
            afterTurn::add,
            timeouts::add);

    @Test
    void thePartsOfAnExtentBecomeOneWriteAndCompleteWithIt() {
        var parts = List.of(bulk(8, 3), bulk(11, 4), bulk(15, 1));

        assertThat(ranges()).containsExactly("8+8");
        assertThat(sent.getFirst().blocks.data()).containsExactly(8, 9, 10, 11, 12, 13, 14, 15);
        assertThat(parts).noneMatch(CompletableFuture::isDone);
        sent.getFirst().durable.complete(true);
        assertThat(parts).allMatch(CompletableFuture::resultNow);
    }

    @Test
    void aFailureReachesEveryPart() {
        var parts = List.of(bulk(0, 4), bulk(4, 4));

        sent.getFirst().durable.completeExceptionally(new IOException("the volume was let go"));

        assertThat(parts).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void smallWritesAndWritesInsideAnExtentDoNotWait() {
        var _ = combiner.write(0, blocks(0, 1), false);
        var _ = bulk(10, 4);

        assertThat(ranges()).containsExactly("0+1", "10+4");
    }

    @Test
    void aLaterWriteToTheSameBlockDoesNotOvertakeAWaitingOne() {
        var _ = List.of(bulk(0, 4), combiner.write(2, blocks(2, 1), false));

        assertThat(ranges()).containsExactly("0+4", "2+1");
    }

    @Test
    void aPartWaitsOnlyWhileAnotherBulkWriteIsInFlight() {
        var _ = List.of(bulk(0, 8), bulk(8, 4));
        run(afterTurn);
        assertThat(ranges()).containsExactly("0+8");

        sent.getFirst().durable.complete(true);
        run(afterTurn);

        assertThat(ranges()).containsExactly("0+8", "8+4");
    }

    @Test
    void theTimeoutReleasesAPartBehindABusyStream() {
        var _ = List.of(bulk(0, 8), bulk(80, 4));

        run(timeouts);

        assertThat(ranges()).containsExactly("0+8", "80+4");
    }

    @Test
    void theNumberOfWaitingExtentsIsLimited() {
        var _ = IntStream.rangeClosed(0, WriteCombiner.MAX_WAITING)
                .mapToObj(extent -> bulk(8 * extent, 4))
                .toList();

        assertThat(ranges()).containsExactly(8 * WriteCombiner.MAX_WAITING + "+4");
    }

    @Test
    void inAnyOrderEveryWriteCompletesAndNoneBeforeItsBlocksAreDurable() {
        Random random = new Random(53);
        byte[] disk = new byte[1 << 14];
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int next = 0; next < disk.length; ) {
            int first = next;
            Blocks blocks = blocks(first, 1 + random.nextInt(GEOMETRY.blocksLeftInExtent(first)));
            next += blocks.count();
            writes.add(combiner.write(first, blocks, random.nextInt(8) > 0)
                    .thenRun(() -> assertStored(disk, first, blocks)));
            switch (random.nextInt(6)) {
                case 0 -> run(afterTurn);
                case 1 -> run(timeouts);
                case 2, 3, 4 -> persistOne(random, disk);
                default -> {}
            }
        }
        while (!sent.isEmpty() || !afterTurn.isEmpty()) {
            persistOne(random, disk);
            run(afterTurn);
        }

        assertThat(writes).allMatch(write -> write.isDone() && !write.isCompletedExceptionally());
    }

    private static void assertStored(byte[] disk, int first, Blocks blocks) {
        assertThat(Arrays.copyOfRange(disk, first, first + blocks.count())).isEqualTo(blocks.data());
    }

    private void persistOne(Random random, byte[] disk) {
        if (!sent.isEmpty()) {
            Sent write = sent.remove(random.nextInt(sent.size()));
            System.arraycopy(write.blocks.data(), 0, disk, write.first, write.blocks.count());
            write.durable.complete(true);
        }
    }

    private CompletableFuture<Boolean> bulk(int first, int count) {
        return combiner.write(first, blocks(first, count), true);
    }

    /** Each block holds its number. */
    private static Blocks blocks(int first, int count) {
        byte[] data = new byte[count];
        for (int i = 0; i < count; i++) {
            data[i] = (byte) (first + i);
        }
        return new Blocks(new byte[count * Blocks.SEAL_BYTES], data);
    }

    private List<String> ranges() {
        return sent.stream().map(each -> each.first + "+" + each.blocks.count()).toList();
    }

    private static void run(Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
