// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.util.List;
import java.util.Optional;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.path.Topology;

/**
 * Follows the announcements of the active gateway. The choice remains when they stop, because the gateway's kernel
 * forwards without its process. It is thread-safe.
 */
final class ActiveGateway {
    /** After this silence, a lower term is accepted, because terms start again when all candidates restart. */
    private static final long STALE_AFTER_MICROS = 3_000_000;

    private List<Grant> candidates = List.of();
    private int address;
    private long term;
    private long heardMicros;

    synchronized void update(Topology topology) {
        candidates = topology.peers().values().stream().filter(Grant::gateway).toList();
    }

    /** Continues with the gateway that an earlier process has configured, until one announces itself. */
    synchronized void resume(WireGuard.Device direct) {
        for (Grant candidate : candidates) {
            WireGuard.Session session = direct.peers().get(candidate.wireGuardKey());
            if (address == 0 && session != null && session.settings().allowed().contains(new Ipv4Range(0, 0))) {
                address = candidate.address().first();
            }
        }
    }

    /** Returns whether the gateway has changed. */
    synchronized boolean announced(int sender, long senderTerm, long nowMicros) {
        boolean other = sender != address;
        if (find(sender).isEmpty() || (other && senderTerm <= term && nowMicros - heardMicros < STALE_AFTER_MICROS)) {
            return false;
        }
        address = sender;
        term = senderTerm;
        heardMicros = nowMicros;
        return other;
    }

    synchronized Optional<Grant> current() {
        return find(address);
    }

    private Optional<Grant> find(int wanted) {
        return candidates.stream()
                .filter(grant -> grant.address().first() == wanted)
                .findFirst();
    }
}
