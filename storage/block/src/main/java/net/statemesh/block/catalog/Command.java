// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.List;
import java.util.Map;

/** A change to one volume of the catalog. Each may come twice, or late; one that no longer fits changes nothing. Names are part of the log's format. */
public sealed interface Command {
    String volume();

    record Create(String volume, long sizeBytes, int copies, boolean fast, String keyCheck, boolean filling)
            implements Command {}

    /** Adds a volume of a lost catalog, as its nodes remember it. */
    record Recover(String volume, VolumeState state) implements Command {}

    record Grow(String volume, long sizeBytes) implements Command {}

    record Remove(String volume) implements Command {}

    record AddSnapshot(String volume, String name) implements Command {}

    record RemoveSnapshot(String volume, int id) implements Command {}

    /** Counts only for the revision that it was planned for. */
    record Place(String volume, long revision, List<String> placed, List<String> leaving) implements Command {}

    /**
     * Begins the epoch after this one.
     *
     * @param attachment 0 for a head without a user
     */
    record Acquire(String volume, long epoch, String node, long token, long attachment) implements Command {}

    /** What the head of this epoch has found and done. */
    record Update(
            String volume,
            long epoch,
            long change,
            Map<String, Long> inStep,
            List<Integer> cut,
            boolean filled,
            boolean scrubbed)
            implements Command {}
}
