// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.machine.Ipv4Range;

/** Checks that the zone's routes would not hide a network that the machine uses. Pure. */
public final class LocalRoutes {
    private static final Pattern DESTINATION = Pattern.compile("^(?:[a-z]+ )?(\\d[\\d./]+)");
    /** Shorter prefixes are default routes, such as the two halves that VPN clients install. */
    private static final int MIN_PREFIX = 8;

    private LocalRoutes() {}

    /** Takes the output of {@code ip -4 route show table all}. */
    public static void requireNoOverlap(Ipv4Range zone, String routes) {
        List<String> overlapping = routes.lines()
                .filter(line -> DESTINATION
                        .matcher(line)
                        .results()
                        .flatMap(found -> Ipv4Range.around(found.group(1)).stream())
                        .anyMatch(route -> route.prefix() >= MIN_PREFIX && route.overlaps(zone)))
                .map(String::strip)
                .toList();
        if (!overlapping.isEmpty()) {
            throw new StateMeshException(
                    EnrollmentErrors.RANGES_OVERLAP,
                    "the zone's address range " + zone + " overlaps a network of this machine; nothing was changed.",
                    overlapping,
                    List.of("move that network out of " + zone + ", or join a zone with another range"));
        }
    }
}
