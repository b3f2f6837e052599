// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import net.statemesh.machine.Ipv4Range;

/**
 * Removes grants that claim another member's name, key or addresses, so that one bad grant does not block a revocation.
 */
public final class Conflicts {
    private final Map<String, Grant> byName = new LinkedHashMap<>();
    private final Map<WireGuardKey, Grant> byKey = new HashMap<>();
    private final NavigableMap<Ipv4Range, Grant> byRange =
            new TreeMap<>((left, right) -> Integer.compareUnsigned(left.first(), right.first()));

    private Conflicts() {}

    /** Of two conflicting grants, one that is unchanged since {@code before} wins, and otherwise the lower ID. */
    public static Membership resolve(Membership before, Membership next, Consumer<String> rejected) {
        Set<Grant> established = new HashSet<>(before.grants());
        List<Grant> ordered = new ArrayList<>(next.grants());
        ordered.sort(Comparator.comparing((Grant grant) -> !established.contains(grant))
                .thenComparing(Grant::id));
        Conflicts accepted = new Conflicts();
        for (Grant grant : ordered) {
            accepted.conflict(grant)
                    .ifPresentOrElse(
                            reason -> rejected.accept(
                                    "The grant of " + grant.name() + " is ignored because " + reason + "."),
                            () -> accepted.add(grant));
        }
        return new Membership(next.version(), List.copyOf(accepted.byName.values()), next.revoked());
    }

    private Optional<String> conflict(Grant grant) {
        if (byName.containsKey(grant.name())) {
            return Optional.of("another grant has the same name");
        }
        Grant holder = byKey.get(grant.wireGuardKey());
        if (holder != null) {
            return Optional.of(holder.name() + " has the same WireGuard key");
        }
        for (Ipv4Range range : grant.ranges()) {
            // Accepted ranges are disjoint, so only the two neighbours need a check.
            for (var other : Arrays.asList(byRange.floorEntry(range), byRange.ceilingEntry(range))) {
                if (other != null && other.getKey().overlaps(range)) {
                    return Optional.of(range + " overlaps " + other.getKey() + " of "
                            + other.getValue().name());
                }
            }
        }
        return Optional.empty();
    }

    private void add(Grant grant) {
        byName.put(grant.name(), grant);
        byKey.put(grant.wireGuardKey(), grant);
        grant.ranges().forEach(range -> byRange.put(range, grant));
    }
}
