// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The gateway's ports that lead to remote replicas. They are assigned in rotation, so that a router with outdated
 * routes does not reach another application through a port that was just released.
 *
 * @param next the offset from {@link #FIRST} at which the search for a free port starts
 */
public record RelayPorts(Map<Integer, Relay> assigned, int next) {
    public static final RelayPorts NONE = new RelayPorts(Map.of(), 0);
    private static final int FIRST = 24_000;
    private static final int COUNT = 6_000;

    /** A remote replica behind a regional host name. */
    public record Relay(String host, Offer.Target target) {}

    /** At most half of the ports are in use. Further replicas get none, and are reached only through DNS. */
    RelayPorts assign(Collection<Relay> wanted) {
        Set<Relay> missing = new LinkedHashSet<>(wanted);
        Map<Integer, Relay> ports = new TreeMap<>(assigned);
        ports.values().retainAll(missing);
        ports.values().forEach(missing::remove);
        int offset = next;
        for (Iterator<Relay> each = missing.iterator();
                each.hasNext() && ports.size() < COUNT / 2;
                offset = (offset + 1) % COUNT) {
            if (!assigned.containsKey(FIRST + offset)) {
                ports.put(FIRST + offset, each.next());
            }
        }
        return new RelayPorts(ports, offset);
    }
}
