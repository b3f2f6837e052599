// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

import java.util.List;
import java.util.stream.Stream;

/**
 * The master's statement about a node's service, which decides what billing holds back and credits.
 *
 * <p>It is stored as an observation whose node key has the kind as a prefix. No node can sign for such a key, so no release
 * charges for it.
 *
 * @param allocation has only the node and its key, unless the kind is about a pod or a volume replica
 */
public record Finding(Kind kind, Allocation allocation, long from, long to) implements Interval {
    /** The sequence number of the master's batches of findings. */
    public static final long SEQUENCE = -1;

    /** The names are stored. */
    public enum Kind {
        /** The unvouched node has passed its last challenge, or has had none. */
        PASSING,
        /** The unvouched node has failed its last challenge. */
        DOUBTED,
        /** The doubted node cannot be challenged again, because it is down, drained or paused. */
        ABSENT,
        /** The unvouched node's earnings are withheld. */
        FAILING,
        /** The administrator has vouched for the node, so its challenges no longer count. */
        VOUCHED,
        /** The pod or volume replica was free, because its node did not serve. */
        UNSERVED,
        /** The pod's node has failed without notice. */
        INTERRUPTED;

        /** Returns the allocation of the observation that stores a finding. */
        public Allocation mark(Allocation allocation) {
            return withKey(allocation, prefix() + allocation.nodeKey());
        }

        private String prefix() {
            return name() + "/";
        }
    }

    /** Returns the findings of a batch, without those of unknown kinds. */
    public static List<Finding> in(Evidence batch) {
        return batch.observations().stream().flatMap(Finding::of).toList();
    }

    private static Stream<Finding> of(Observation row) {
        String key = row.allocation().nodeKey();
        return Stream.of(Kind.values())
                .filter(kind -> key.startsWith(kind.prefix()))
                .map(kind -> new Finding(
                        kind,
                        withKey(row.allocation(), key.substring(kind.prefix().length())),
                        row.from(),
                        row.to()));
    }

    private static Allocation withKey(Allocation of, String nodeKey) {
        return new Allocation(
                of.id(), of.project(), of.workload(), of.pod(), of.node(), nodeKey, of.size(), of.prices());
    }
}
