// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.mesh.membership.GrantSource;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardKey;

/** Supplies the stored grants to the mesh on a control machine. */
public final class MeshGrants implements GrantSource {
    private static final Duration RELIST_PAUSE = Duration.ofMillis(250);

    private final GrantStore store;
    private final SigningKey signingKey;

    public MeshGrants(KubernetesClient client, SigningKey signingKey) {
        this.store = new GrantStore(client);
        this.signingKey = signingKey;
    }

    @Override
    public SigningKey signingKey() {
        return signingKey;
    }

    /**
     * Members keep the IDs of revoked grants forever, so applicants must not be able to add any. One that leaves or
     * lapses is only removed, which no replay can undo.
     */
    @Override
    public AutoCloseable watch(Consumer<Membership> listener) {
        return watch(store, MeshGrants::isRemembered, listener);
    }

    static boolean isRemembered(MachineEntry revoked) {
        return revoked.isVouched() || revoked.isBanned();
    }

    /** Passes on the whole membership after each change, until the result is closed. */
    public static Daemon watch(GrantStore store, Consumer<Membership> listener) {
        return watch(store, _ -> true, listener);
    }

    private static Daemon watch(GrantStore store, Predicate<MachineEntry> isListed, Consumer<Membership> listener) {
        return Daemon.start("mesh-grants", Set.of(KubernetesClientException.class), () -> {
            new GrantWatch(isListed, listener).follow(store);
            return RELIST_PAUSE;
        });
    }

    @Override
    public void rotateKey(String name, WireGuardKey from, WireGuardKey to) throws IOException {
        try {
            store.requireUnused(to, name);
            Optional<MachineEntry> _ = GrantStore.retryOnConflict(() -> store.find(name)
                    .filter(entry -> entry.revocation().isEmpty())
                    .flatMap(entry -> entry.grant()
                            .filter(grant -> grant.wireGuardKey().equals(from))
                            .map(grant -> store.save(entry.with(grant.withKey(to))))));
        } catch (KubernetesClientException | StateMeshException e) {
            throw new IOException("the key of " + name + " was not rotated: " + e.getMessage(), e);
        }
    }
}
