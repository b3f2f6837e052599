// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import net.statemesh.storage.fuse.RequestRing.Entry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RequestRingTest {
    private final ByteBuffer memory = ByteBuffer.allocate(RequestRing.BYTES);
    private RequestRing ring = new RequestRing(memory);

    /** Plays the kernel. The request has its number at both ends. */
    private static Entry receive(Entry entry, int length, int number) {
        entry.bytes().putInt(0, length).putInt(4, number).putInt(length - 4, number);
        return entry;
    }

    private static int number(Entry entry) {
        ByteBuffer bytes = entry.bytes();
        assertThat(bytes.getInt(bytes.getInt(0) - 4)).isEqualTo(bytes.getInt(4));
        return bytes.getInt(4);
    }

    @Test
    void nextProcessFinishesOldRequestsBeforeItAcceptsNewOnes() {
        receive(ring.reserve().orElseThrow(), 100, 1).markApplied();
        receive(ring.reserve().orElseThrow(), 100, 2).release();
        receive(ring.reserve().orElseThrow(), 100, 3);
        assertThat(ring.reserve()).isPresent(); // The process is killed before the kernel writes this one.

        ring = new RequestRing(memory);
        List<Entry> left = ring.recover();

        assertThat(left).map(RequestRingTest::number).containsExactly(1, 3);
        assertThat(left).map(Entry::isApplied).containsExactly(true, false);
        left.getFirst().release();
        assertThat(ring.reserve()).isEmpty();
        left.getLast().release();
        assertThat(ring.reserve()).isPresent();
    }

    @Test
    @Tag("property")
    void requestsStayIntactUntilTheyAreReleasedAcrossRestarts() {
        SplittableRandom random = new SplittableRandom(1);
        Map<Integer, Entry> open = new HashMap<>();
        int refusals = 0;
        for (int step = 1; step <= 50_000; step++) {
            if (random.nextInt(500) == 0) {
                ring = new RequestRing(memory);
                List<Entry> recovered = ring.recover();
                assertThat(recovered).map(RequestRingTest::number).containsExactlyInAnyOrderElementsOf(open.keySet());
                recovered.forEach(entry -> open.put(number(entry), entry));
            } else if (random.nextInt(5) < 3) {
                int length = random.nextBoolean() ? 4_176 : random.nextInt(40, RequestRing.MAX_WRITE_BYTES + 81);
                Optional<Entry> entry = ring.reserve();
                if (entry.isPresent()) {
                    // A full-sized read must not reach another request either.
                    ByteBuffer bytes = entry.get().bytes();
                    bytes.putLong(bytes.limit() - Long.BYTES, -1);
                    open.put(step, receive(entry.get(), length, step));
                } else {
                    assertThat(open).isNotEmpty();
                    refusals++;
                }
            } else if (!open.isEmpty()) {
                int chosen = new ArrayList<>(open.keySet()).get(random.nextInt(open.size()));
                Entry entry = open.remove(chosen);
                assertThat(number(entry)).isEqualTo(chosen);
                entry.release();
            }
        }
        assertThat(refusals).isPositive();
    }
}
