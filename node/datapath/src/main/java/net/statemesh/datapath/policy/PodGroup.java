// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Pods of one namespace that no policy can distinguish.
 *
 * @param ports named ports, with keys such as {@code TCP/web}
 * @param addresses their IPv4 addresses
 */
public record PodGroup(
        String namespace, SortedMap<String, String> labels, SortedMap<String, Integer> ports, Set<String> addresses) {
    public PodGroup {
        labels = new TreeMap<>(labels);
        ports = new TreeMap<>(ports);
        addresses = Set.copyOf(addresses);
    }

    public long project() {
        return ContentId.of(namespace);
    }

    /** Returns an ID that does not depend on the addresses. */
    public long id() {
        return ContentId.of(namespace + labels + ports);
    }
}
