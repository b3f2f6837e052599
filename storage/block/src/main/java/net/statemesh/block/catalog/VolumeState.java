// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One volume in the catalog.
 *
 * @param revision rises with each change
 * @param keyCheck by which a node sees that it was given the right key
 * @param filling whether extents that were never written are still to be fetched from a snapshot or a backup
 * @param scrubbedAtMillis when all copies were last read whole; when it was made, before that
 */
public record VolumeState(
        String id,
        long revision,
        long sizeBytes,
        String keyCheck,
        boolean filling,
        long scrubbedAtMillis,
        Term term,
        Copies copies,
        Snapshots snapshots) {
    public static final long MAX_BYTES = 4L << 40;

    /**
     * The time of one head.
     *
     * @param token drawn by that head, which knows by it that the term is its own
     * @param attachment of the last head that had a user: who finds its own here knows that nobody wrote meanwhile
     * @param change of this head's changes, the last that counted
     */
    public record Term(long epoch, String head, long token, long attachment, long change) {}

    /**
     * Where a volume is.
     *
     * @param fast whether it needs disks that sync quickly
     * @param placed nodes that have a copy or are to get one
     * @param leaving those of them whose copy goes once there are enough others
     * @param inStep by node, the identity of each copy that has every acknowledged write; none before the first head
     */
    public record Copies(
            int wanted, boolean fast, List<String> placed, List<String> leaving, Map<String, Long> inStep) {}

    /** Their ids are never used twice. */
    public record Snapshots(int lastId, List<Snapshot> all) {
        public Optional<Snapshot> named(String name) {
            return all.stream().filter(each -> each.name.equals(name)).findFirst();
        }

        public List<Integer> ids() {
            return all.stream().map(Snapshot::id).toList();
        }
    }

    /** Time and size are 0 while it is only wanted. */
    public record Snapshot(int id, String name, long takenAtMillis, long sizeBytes) {
        public boolean wasTaken() {
            return takenAtMillis != 0;
        }
    }

    VolumeState with(Term newTerm, Copies newCopies, Snapshots newSnapshots) {
        return new VolumeState(
                id, revision + 1, sizeBytes, keyCheck, filling, scrubbedAtMillis, newTerm, newCopies, newSnapshots);
    }

    VolumeState with(long newSizeBytes, boolean stillFilling, long newScrubbedAtMillis) {
        return new VolumeState(
                id, revision + 1, newSizeBytes, keyCheck, stillFilling, newScrubbedAtMillis, term, copies, snapshots);
    }
}
