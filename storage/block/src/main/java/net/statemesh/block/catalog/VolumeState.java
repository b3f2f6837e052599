// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The catalog entry of one volume.
 *
 * @param revision increases with each change
 * @param keyCheck the fingerprint of the encryption key
 * @param filling whether a restore from a snapshot or backup is in progress
 * @param scrubbedAtMillis the time of the last full scrub, initially the creation time
 * @param sealedKey the encryption key and the owner, which only the volume controller can decrypt; may be empty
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
        Snapshots snapshots,
        String sealedKey) {
    public static final long MAX_BYTES = 4L << 40;

    public VolumeState {
        sealedKey = sealedKey == null ? "" : sealedKey; // earlier versions store none
    }

    /**
     * The term of one primary ({@code head}).
     *
     * @param token a random number by which the primary recognizes its term
     * @param attachment identifies the last mount; if it is unchanged, no other mount has written
     * @param change the number of the primary's last applied update
     */
    public record Term(long epoch, String head, long token, long attachment, long change) {}

    /**
     * The replicas of a volume.
     *
     * @param fast whether it needs fast disks
     * @param placed nodes that have or will get a replica
     * @param leaving placed nodes whose replica is being replaced
     * @param inStep the identities of the in-sync replicas by node; empty before the first primary
     * @param unvouched placed nodes that the zone does not vouch for
     */
    public record Copies(
            int wanted,
            boolean fast,
            List<String> placed,
            List<String> leaving,
            Map<String, Long> inStep,
            List<String> unvouched) {
        public Copies {
            unvouched = unvouched == null ? List.of() : unvouched; // earlier versions store none
        }

        public Copies(int wanted, boolean fast, List<String> placed, List<String> leaving, Map<String, Long> inStep) {
            this(wanted, fast, placed, leaving, inStep, List.of());
        }

        /** Beside unvouched nodes, one that is no longer placed does not count, because its tier is not recorded. */
        public boolean isVouched(String node) {
            return unvouched.isEmpty() || (placed.contains(node) && !unvouched.contains(node));
        }

        /** Returns how many other replicas must be in sync before this one leaves. An unvouched one needs no successor. */
        public int neededWithout(String node) {
            return isVouched(node) ? wanted : Math.max(2, Math.min(wanted, placed.size() - leaving.size()));
        }
    }

    /** Snapshot ids are never reused. */
    public record Snapshots(int lastId, List<Snapshot> all) {
        public Optional<Snapshot> named(String name) {
            return all.stream().filter(each -> each.name.equals(name)).findFirst();
        }

        public List<Integer> ids() {
            return all.stream().map(Snapshot::id).toList();
        }
    }

    /** A snapshot. Its time and size are 0 until it is taken. */
    public record Snapshot(int id, String name, long takenAtMillis, long sizeBytes) {
        public boolean wasTaken() {
            return takenAtMillis != 0;
        }
    }

    VolumeState with(Term newTerm, Copies newCopies, Snapshots newSnapshots) {
        return new VolumeState(
                id,
                revision + 1,
                sizeBytes,
                keyCheck,
                filling,
                scrubbedAtMillis,
                newTerm,
                newCopies,
                newSnapshots,
                sealedKey);
    }

    VolumeState with(long newSizeBytes, boolean stillFilling, long newScrubbedAtMillis) {
        return new VolumeState(
                id,
                revision + 1,
                newSizeBytes,
                keyCheck,
                stillFilling,
                newScrubbedAtMillis,
                term,
                copies,
                snapshots,
                sealedKey);
    }
}
