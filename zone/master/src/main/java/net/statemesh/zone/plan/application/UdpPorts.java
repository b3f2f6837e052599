// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.validation.Violation;

/** The {@link PortAllocation} of UDP ports, for callers of earlier releases. */
public final class UdpPorts {
    private UdpPorts() {}

    public static Map<String, Integer> allot(Application application, Collection<Application> all, ZoneSettings zone) {
        return allot(application, all, zone, Set.of());
    }

    public static Map<String, Integer> allot(
            Application application, Collection<Application> all, ZoneSettings zone, Set<Integer> closed) {
        return new PortAllocation(PortPool.UDP).allot(application, all, zone, closed);
    }

    public static Stream<Violation> missing(Application application, ZoneSettings zone) {
        return new PortAllocation(PortPool.UDP).missing(application, zone);
    }
}
