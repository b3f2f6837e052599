// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import net.statemesh.files.model.Extent;

/** The known parts of a file: extents and holes that do not overlap. What lies between them is unknown. */
final class ExtentMap {
    private static final int EXTENT_BYTES = 250;

    private final NavigableMap<Long, Extent> byStart = new TreeMap<>();
    private long weight;

    void overlay(Extent extent) {
        Long floor = byStart.floorKey(extent.start());
        for (Extent old : List.copyOf(byStart.subMap(floor == null ? extent.start() : floor, extent.end())
                .values())) {
            if (old.end() > extent.start()) {
                byStart.remove(old.start());
                weight -= EXTENT_BYTES + old.stagedBytes();
                if (old.start() < extent.start()) {
                    add(old.clip(old.start(), extent.start()));
                }
                if (old.end() > extent.end()) {
                    add(old.clip(extent.end(), old.end()));
                }
            }
        }
        add(extent);
    }

    /** Returns the parts of a range from its start up to the first unknown byte. */
    List<Extent> known(long from, long to) {
        List<Extent> parts = new ArrayList<>();
        for (long position = from; position < to; position = parts.getLast().end()) {
            Map.Entry<Long, Extent> floor = byStart.floorEntry(position);
            if (floor == null || floor.getValue().end() <= position) {
                break;
            }
            parts.add(floor.getValue().clip(position, to));
        }
        return parts;
    }

    /** Estimates the bytes of memory. */
    long weight() {
        return weight;
    }

    private void add(Extent extent) {
        byStart.put(extent.start(), extent);
        weight += EXTENT_BYTES + extent.stagedBytes();
    }
}
