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

/** Lets one controller act. One on a node that is cut off from the API would remove the snapshots and volumes that it has not heard of. */
public final class ControllerLease implements AutoCloseable {
    private static final Duration LASTS = Duration.ofSeconds(45);
    private static final Duration RENEWED_WITHIN = Duration.ofSeconds(30);
    private static final Duration ATTEMPTS = Duration.ofSeconds(3);

    private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
    private final CompletableFuture<?> election;

    /** Waits until it is this process's. */
    public ControllerLease(KubernetesClient client, String holder) {
        CompletableFuture<Boolean> won = new CompletableFuture<>();
        election = client.leaderElector()
                .withConfig(new LeaderElectionConfigBuilder()
                        .withName(VolumeNames.CONTROLLER)
                        .withLock(new LeaseLock(VolumeNames.KEY_NAMESPACE, VolumeNames.CONTROLLER, holder))
                        .withLeaseDuration(LASTS)
                        .withRenewDeadline(RENEWED_WITHIN)
                        .withRetryPeriod(ATTEMPTS)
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

    /** Fails when the process has to end. */
    public CompletableFuture<?> lost() {
        return lost;
    }

    @Override
    public void close() {
        election.cancel(true);
    }
}
