// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.statemesh.mesh.distribution.MembershipStore;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.state.MeshFolder;

/**
 * Saves the membership and the peers' endpoints. It runs on its own thread, so a slow or full disk does not delay a
 * revocation.
 */
final class Checkpoint {
    private static final long INTERVAL_SECONDS = 1;

    private final MeshFolder folder;
    private final MembershipStore store;
    private final Candidates candidates;
    private final Semaphore changes = new Semaphore(0);
    private long savedVersion;
    private Map<String, List<Endpoint>> savedEndpoints;

    Checkpoint(MeshFolder folder, MembershipStore store, Candidates candidates) {
        this.folder = folder;
        this.store = store;
        this.candidates = candidates;
        savedVersion = store.current().version();
        savedEndpoints = candidates.all();
        store.onChange(changes::release);
    }

    Duration awaitAndSave() throws IOException, InterruptedException {
        if (changes.tryAcquire(INTERVAL_SECONDS, TimeUnit.SECONDS)) {
            changes.drainPermits();
        }
        Membership membership = store.current();
        if (membership.version() != savedVersion) {
            folder.save(membership);
            savedVersion = membership.version();
        }
        Map<String, List<Endpoint>> endpoints = candidates.all();
        if (!endpoints.equals(savedEndpoints)) {
            folder.saveEndpoints(endpoints);
            savedEndpoints = endpoints;
        }
        return Duration.ZERO;
    }
}
