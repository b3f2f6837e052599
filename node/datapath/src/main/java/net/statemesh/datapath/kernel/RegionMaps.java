// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.datapath.policy.PodGroup;

/**
 * The maps of {@code region.h}: the pods of other zones that each project may reach, and the bytes exchanged with them.
 */
final class RegionMaps {
    static final int COUNTER_BYTES = 16;

    private RegionMaps() {}

    /** Returns the content of the map {@code peers}. */
    static Map<ByteBuffer, ByteBuffer> peers(List<PodGroup> groups) {
        Map<ByteBuffer, ByteBuffer> entries = new HashMap<>();
        for (PodGroup group : groups) {
            long project = group.project();
            ByteBuffer id = Layout.struct(8).putLong(group.id()).flip();
            group.addresses()
                    .forEach(address -> entries.put(
                            Layout.struct(16)
                                    .putLong(project)
                                    .put(Layout.address(address))
                                    .putInt(0)
                                    .flip(),
                            id));
        }
        return entries;
    }

    /** Adds up the counters of all CPUs. */
    static Traffic.Bytes sum(ByteBuffer perProcessor) {
        ByteBuffer counted = perProcessor.duplicate().order(ByteOrder.nativeOrder());
        long sent = 0;
        long received = 0;
        while (counted.hasRemaining()) {
            sent += counted.getLong();
            received += counted.getLong();
        }
        return new Traffic.Bytes(sent, received);
    }
}
