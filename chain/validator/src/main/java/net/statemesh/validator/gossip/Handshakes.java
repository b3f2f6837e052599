// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.net.Socket;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Limits the inbound connections that are still in their handshake. Above the limit, the oldest one of the busiest
 * subnet is evicted, so that idle connections cannot lock other nodes out. It is thread-safe.
 */
final class Handshakes {
    static final int MOST = 256;

    /** The subnet of each caller, oldest first. */
    private final Map<Socket, String> running = new LinkedHashMap<>();

    /** Registers a connection and returns the evicted one, which the caller must close. */
    synchronized Optional<Socket> begin(Socket caller) {
        running.put(caller, Origin.of(caller.getInetAddress()).subnet());
        if (running.size() <= MOST) {
            return Optional.empty();
        }
        Map<String, Long> counts =
                running.values().stream().collect(Collectors.groupingBy(subnet -> subnet, Collectors.counting()));
        String busiest =
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        Optional<Socket> oldest = running.keySet().stream()
                .filter(each -> busiest.equals(running.get(each)))
                .findFirst();
        oldest.ifPresent(running::remove);
        return oldest;
    }

    synchronized void end(Socket caller) {
        running.remove(caller);
    }
}
