// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.UUID;
import net.statemesh.zone.election.NodeSetSource;
import net.statemesh.zone.image.ServiceImages;
import org.jspecify.annotations.Nullable;

/**
 * How a master runs.
 *
 * @param identity who acts, in events and conditions, for example {@code statemesh:master}
 * @param candidate this master in the election of the leader: no other process, also no earlier one that may still run, has this name
 * @param health UDP address at which nodes reach this master with heartbeats; without one, only leases tell how nodes are
 * @param members image with which a pod beside each kubelet sends heartbeats; without one, only StateMesh's own agents do
 * @param onlyScheduler whether nobody else in this cluster places pods, so that this master takes those of Kubernetes' default scheduler too
 * @param chain how it asks the chain that the zone's settings name; without one, it knows no elections
 * @param images the images of the services that the zone runs for projects
 */
public record MasterConfig(
        String identity,
        String candidate,
        @Nullable InetSocketAddress health,
        @Nullable String members,
        boolean onlyScheduler,
        @Nullable NodeSetSource chain,
        ServiceImages images) {
    public MasterConfig {
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(candidate, "candidate");
        if (identity.isBlank() || candidate.isBlank()) {
            throw new IllegalArgumentException("neither identity nor candidate may be blank");
        }
    }

    /** Without service images. */
    public MasterConfig(
            String identity,
            String candidate,
            @Nullable InetSocketAddress health,
            @Nullable String members,
            boolean onlyScheduler,
            @Nullable NodeSetSource chain) {
        this(identity, candidate, health, members, onlyScheduler, chain, ServiceImages.NONE);
    }

    /** Without elections. */
    public MasterConfig(
            String identity,
            String candidate,
            @Nullable InetSocketAddress health,
            @Nullable String members,
            boolean onlyScheduler) {
        this(identity, candidate, health, members, onlyScheduler, null);
    }

    /** Beside a scheduler of Kubernetes. */
    public MasterConfig(
            String identity, String candidate, @Nullable InetSocketAddress health, @Nullable String members) {
        this(identity, candidate, health, members, false);
    }

    /** Without pods beside kubelets. */
    public MasterConfig(String identity, String candidate, @Nullable InetSocketAddress health) {
        this(identity, candidate, health, null);
    }

    /** The same, where no other scheduler runs. */
    public MasterConfig asOnlyScheduler() {
        return new MasterConfig(identity, candidate, health, members, true, chain, images);
    }

    /** The same, with a way to the chain. */
    public MasterConfig following(NodeSetSource source) {
        return new MasterConfig(identity, candidate, health, members, onlyScheduler, source, images);
    }

    /** The same, with a source of service images. */
    public MasterConfig providing(ServiceImages source) {
        return new MasterConfig(identity, candidate, health, members, onlyScheduler, chain, source);
    }

    /** For a master beside which others may run, without an address for heartbeats. */
    public static MasterConfig oneOfSeveral(String identity) {
        return new MasterConfig(identity, "master-" + UUID.randomUUID(), null);
    }
}
