// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.List;
import java.util.Map;

/**
 * A change to one volume in the catalog. Applying it twice in a row is harmless, and an outdated Place, Acquire or
 * Update is ignored. The names are part of the Raft log's format.
 */
public sealed interface Command {
    String volume();

    record Create(
            String volume, long sizeBytes, int copies, boolean fast, String keyCheck, boolean filling, String sealedKey)
            implements Command {
        public Create {
            sealedKey = sealedKey == null ? "" : sealedKey; // earlier versions store none
        }
    }

    /** Adds a volume from a lost catalog, as its nodes report it. */
    record Recover(String volume, VolumeState state) implements Command {}

    record Grow(String volume, long sizeBytes) implements Command {}

    record Remove(String volume) implements Command {}

    record AddSnapshot(String volume, String name) implements Command {}

    record RemoveSnapshot(String volume, int id) implements Command {}

    /** Applies only if the volume still has this revision, and all in-sync replicas stay. */
    record Place(String volume, long revision, List<String> placed, List<String> leaving, List<String> unvouched)
            implements Command {
        public Place {
            unvouched = unvouched == null ? List.of() : unvouched; // earlier versions store none
        }

        public Place(String volume, long revision, List<String> placed, List<String> leaving) {
            this(volume, revision, placed, leaving, List.of());
        }
    }

    /**
     * Makes a node the primary of the epoch after {@code epoch}.
     *
     * @param attachment 0 for a maintenance primary
     */
    record Acquire(String volume, long epoch, String node, long token, long attachment) implements Command {}

    /** The primary's report of in-sync replicas and completed work. */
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
