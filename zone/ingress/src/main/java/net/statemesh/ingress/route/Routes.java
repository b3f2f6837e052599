// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.Set;
import net.statemesh.api.ZoneSettings;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the routing state.
 *
 * @param zone null until the zone settings are known
 * @param lost the replicas on dead nodes
 */
public record Routes(RouteTable table, @Nullable ZoneSettings zone, Set<Endpoint> lost) {
    public static final Routes NONE = new Routes(RouteTable.EMPTY, null, Set.of());

    public Routes {
        lost = Set.copyOf(lost);
    }
}
