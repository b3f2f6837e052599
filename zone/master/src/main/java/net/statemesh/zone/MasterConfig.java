// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.UUID;
import net.statemesh.zone.election.NodeSetSource;
import net.statemesh.zone.image.ServiceImages;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a master.
 *
 * @param identity the actor in Events and conditions, for example {@code statemesh:master}
 * @param candidate the name in the leader election, unique among all processes that may still run
 * @param health the UDP address for node heartbeats; if null, only Leases show node health
 * @param members the image of the health member pod beside each kubelet; if null, only StateMesh's agents send
 *     heartbeats
 * @param onlyScheduler whether this master also schedules the pods of Kubernetes' default scheduler, which it
 *     always does where it runs workloads
 * @param chain reads node elections from the zone's chain; if null, there are none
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

    public MasterConfig(
            String identity,
            String candidate,
            @Nullable InetSocketAddress health,
            @Nullable String members,
            boolean onlyScheduler,
            @Nullable NodeSetSource chain) {
        this(identity, candidate, health, members, onlyScheduler, chain, ServiceImages.NONE);
    }

    public MasterConfig(
            String identity,
            String candidate,
            @Nullable InetSocketAddress health,
            @Nullable String members,
            boolean onlyScheduler) {
        this(identity, candidate, health, members, onlyScheduler, null);
    }

    public MasterConfig(
            String identity, String candidate, @Nullable InetSocketAddress health, @Nullable String members) {
        this(identity, candidate, health, members, false);
    }

    public MasterConfig(String identity, String candidate, @Nullable InetSocketAddress health) {
        this(identity, candidate, health, null);
    }

    public MasterConfig asOnlyScheduler() {
        return new MasterConfig(identity, candidate, health, members, true, chain, images);
    }

    public MasterConfig following(NodeSetSource source) {
        return new MasterConfig(identity, candidate, health, members, onlyScheduler, source, images);
    }

    public MasterConfig providing(ServiceImages source) {
        return new MasterConfig(identity, candidate, health, members, onlyScheduler, chain, source);
    }

    /** Returns a configuration with a random candidate name and no heartbeat address. */
    public static MasterConfig oneOfSeveral(String identity) {
        return new MasterConfig(identity, "master-" + UUID.randomUUID(), null);
    }
}
