// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All grants of a zone at one version.
 *
 * @param version grows with every change, and means the same on all control machines
 * @param grants the members; the constructor removes those that are revoked
 * @param revoked the IDs of grants that are never valid again
 */
public record Membership(long version, List<Grant> grants, Set<String> revoked) {
    /** What a machine knows before it has heard from a control machine. */
    public static final Membership EMPTY = new Membership(0, List.of(), Set.of());

    public Membership {
        if (version < 0) {
            throw new IllegalArgumentException("the membership's version " + version + " must not be negative");
        }
        Set<String> ids = Set.copyOf(revoked);
        revoked = ids;
        grants = grants.stream().filter(grant -> !ids.contains(grant.id())).toList();
    }

    public Optional<Grant> find(String name) {
        return grants.stream().filter(grant -> grant.name().equals(name)).findFirst();
    }

    /**
     * Returns what a member holds after it has received {@code next}. An older or equal version changes nothing. A
     * newer one cannot undo a revocation, even if it comes from a zone that was restored from an earlier backup.
     */
    public Membership advance(Membership next) {
        if (next.version <= version) {
            return this;
        }
        if (next.revoked.containsAll(revoked)) {
            return next;
        }
        Set<String> all = new HashSet<>(revoked);
        all.addAll(next.revoked);
        return new Membership(next.version, next.grants, all);
    }
}
