// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import net.statemesh.api.volume.VolumeNames;

/**
 * Elects one active controller. One that cannot renew the Lease must stop, because its outdated caches would make it
 * delete newer snapshots and volumes.
 */
public final class ControllerLease implements AutoCloseable {
    private static final Duration LEASE_DURATION = Duration.ofSeconds(45);
    private static final Duration RENEWED_WITHIN = Duration.ofSeconds(30);
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(3);

    private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
    private final CompletableFuture<?> election;

    /** Blocks until this process holds the Lease. */
    public ControllerLease(KubernetesClient client, String holder) {
        CompletableFuture<Boolean> won = new CompletableFuture<>();
        election = client.leaderElector()
                .withConfig(new LeaderElectionConfigBuilder()
                        .withName(VolumeNames.CONTROLLER)
                        .withLock(new LeaseLock(VolumeNames.KEY_NAMESPACE, VolumeNames.CONTROLLER, holder))
                        .withLeaseDuration(LEASE_DURATION)
                        .withRenewDeadline(RENEWED_WITHIN)
                        .withRetryPeriod(RETRY_PERIOD)
                        .withReleaseOnCancel()
                        .withLeaderCallbacks(new LeaderCallbacks(() -> won.complete(true), () -> {}, _ -> {}))
                        .build())
                .build()
                .start();
        var _ = election.whenComplete((_, failure) -> {
            IOException end = new IOException("the controller does not hold its Lease", failure);
            won.completeExceptionally(end);
            lost.completeExceptionally(end);
        });
        won.join();
    }

    /** Fails when the Lease is lost. The process must then exit. */
    public CompletableFuture<?> lost() {
        return lost;
    }

    @Override
    public void close() {
        election.cancel(true);
    }
}
