// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Assigns each pod a slot in the per-CPU counter maps, under {@link Datapath}'s lock. A removed pod's slot is reused.
 */
final class TrafficCounters {
    static final int BYTES = 48;
    private static final int COUNTERS = 1024;
    /** The offset of the slot number in {@code struct pod}. */
    private static final int COUNTER_AT = 12;

    private final KernelMap counters;
    private final KernelMap earlier;
    private final ByteBuffer none;
    private final KernelMap regional;
    private final ByteBuffer noneRegional;
    private final Map<ByteBuffer, Integer> taken = new HashMap<>();

    /**
     * Adopts the slots of existing pods.
     *
     * @param earlier the counters of earlier versions, by interface
     * @param pods the entries of the map {@code pods}
     */
    TrafficCounters(
            KernelMap counters,
            KernelMap earlier,
            KernelMap regional,
            int processors,
            Map<ByteBuffer, ByteBuffer> pods) {
        this.counters = counters;
        this.earlier = earlier;
        this.regional = regional;
        this.noneRegional = Layout.struct(RegionMaps.COUNTER_BYTES * processors);
        this.none = Layout.struct(BYTES * processors);
        pods.forEach((link, pod) -> {
            int counter = pod.duplicate().order(ByteOrder.nativeOrder()).getInt(COUNTER_AT);
            if (counter != 0) {
                taken.put(link, counter);
            }
        });
    }

    /** Returns a pod's slot. A new one starts from an earlier version's count, if any. */
    int of(ByteBuffer link) {
        return taken.computeIfAbsent(link, added -> {
            int free = 1;
            while (taken.containsValue(free)) {
                free++;
            }
            if (free == COUNTERS) {
                throw new KernelException("this node counts the bytes of no more than " + (COUNTERS - 1) + " pods");
            }
            counters.write(Layout.number(free), earlier.find(added).orElse(none));
            regional.write(Layout.number(free), noneRegional);
            return free;
        });
    }

    void keepOnly(Set<ByteBuffer> links) {
        taken.keySet().retainAll(links);
    }

    Map<Integer, Traffic> read() {
        Map<Integer, Traffic> found = new HashMap<>();
        taken.forEach((link, counter) -> found.put(
                link.duplicate().order(ByteOrder.nativeOrder()).getInt(),
                sum(
                        counters.find(Layout.number(counter))
                                .orElse(none)
                                .duplicate()
                                .order(ByteOrder.nativeOrder()),
                        RegionMaps.sum(regional.find(Layout.number(counter)).orElse(noneRegional)))));
        return found;
    }

    private static Traffic sum(ByteBuffer counted, Traffic.Bytes region) {
        long[] sums = new long[BYTES / Long.BYTES];
        for (int i = 0; counted.hasRemaining(); i++) {
            sums[i % sums.length] += counted.getLong();
        }
        return new Traffic(
                new Traffic.Bytes(sums[0], sums[3]),
                new Traffic.Bytes(sums[1], sums[4]),
                new Traffic.Bytes(sums[2], sums[5]),
                region);
    }
}
