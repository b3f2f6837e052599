// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.apply;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Orders a merged list. Applied items follow the applied order, and other items keep their relative position. */
final class MergeOrder {
    private MergeOrder() {}

    static List<String> of(Set<String> live, Set<String> applied) {
        Set<String> result = new LinkedHashSet<>();
        List<String> wanted = new ArrayList<>(applied);
        int next = 0;
        for (String step : live) {
            if (!applied.contains(step)) {
                result.add(step);
                continue;
            }
            // Emit the applied items up to and including this one.
            int place = wanted.indexOf(step);
            while (next <= place) {
                result.add(wanted.get(next++));
            }
        }
        result.addAll(wanted);
        return List.copyOf(result);
    }
}
