// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.util.HashMap;
import java.util.Map;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;

/** Attributes the growth of the kernel's counters to pods. It is thread-safe. */
final class ForwardedBytes {
    private static final int MAX_PODS = 100_000;

    private Map<Ipv4Range, Long> counters = Map.of();
    private Map<String, Long> pending = new HashMap<>();

    /** Nothing collects the counts in a zone without billing. */
    private boolean collected;

    static Map<Ipv4Range, Long> read() {
        Map<Ipv4Range, Long> counters = new HashMap<>();
        Json.treeOrMissing(EgressTunnel.run("nft --json list set " + EgressTunnel.TABLE + " sent", ""))
                .findParents("val")
                .forEach(element -> counters.put(
                        Ipv4Range.of(element.path("val").asText()),
                        element.at("/counter/bytes").asLong()));
        return counters;
    }

    /** {@code owners} are the pods that have had the addresses since the previous sample. */
    synchronized void sample(Map<Ipv4Range, Long> latest, Map<Ipv4Range, Senders.Sender> owners) {
        latest.forEach((address, bytes) -> {
            long before = counters.getOrDefault(address, 0L);
            long growth = bytes < before ? bytes : bytes - before;
            Senders.Sender owner = owners.get(address);
            if (collected && owner != null && growth > 0 && pending.size() < MAX_PODS) {
                pending.merge(owner.project() + "/" + owner.pod(), growth, Long::sum);
            }
        });
        counters = latest;
    }

    synchronized Map<String, Long> take() {
        Map<String, Long> taken = pending;
        pending = new HashMap<>();
        collected = true;
        return taken;
    }
}
