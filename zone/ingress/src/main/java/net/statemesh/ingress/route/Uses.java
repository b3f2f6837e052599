// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts how many routes name a thing, so that it is given up with the last of them. */
final class Uses<T> {
    private final Map<T, Integer> counts = new HashMap<>();

    /** One route names other things now; gives those that nobody names any more. */
    List<T> replace(Collection<T> before, Collection<T> now) {
        now.forEach(thing -> counts.merge(thing, 1, Integer::sum));
        List<T> unused = new ArrayList<>();
        for (T thing : before) {
            if (counts.computeIfPresent(thing, (_, count) -> count == 1 ? null : count - 1) == null) {
                unused.add(thing);
            }
        }
        return unused;
    }
}
