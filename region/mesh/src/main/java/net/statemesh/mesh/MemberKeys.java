// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.path.Topology;
import net.statemesh.mesh.state.Keyring;
import net.statemesh.mesh.state.MeshFolder;

/**
 * This machine's WireGuard keys. A new key is on disk before the zone hears of it, so a crash cannot lock the machine
 * out.
 */
final class MemberKeys {
    private final MeshFolder folder;
    private volatile Keyring keyring;

    MemberKeys(MeshFolder folder) {
        this.folder = folder;
        keyring = folder.keyring();
    }

    Keyring keyring() {
        return keyring;
    }

    /** Returns the granted key, or the newest one while there is no grant. */
    WireGuardSecret active(Topology topology) {
        return Optional.ofNullable(topology.self())
                .flatMap(self -> keyring.secretOf(self.wireGuardKey()))
                .orElse(keyring.keys().getFirst());
    }

    boolean awaitsGrant(Topology topology) {
        return topology.self() == null || !topology.self().wireGuardKey().equals(keyring.newest());
    }

    /** Does nothing while a key awaits its grant, so the granted key never falls off the keyring. */
    synchronized void rotate(Topology topology) throws IOException {
        if (!awaitsGrant(topology)) {
            Keyring next = keyring.with(WireGuardSecret.generate(), Instant.now());
            folder.save(next);
            keyring = next;
        }
    }
}
