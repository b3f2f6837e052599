// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.api.node.TrustTier;
import net.statemesh.join.grant.MachineTrust;

/** Ends the pause between a node's renewals when a rotation asks the node to change its CAs, or when it is vouched for. */
final class RenewalWakeup {
    private final BlockingQueue<String> requests = new ArrayBlockingQueue<>(1);
    private final AtomicReference<String> last = new AtomicReference<>("");

    void observe(Node node) {
        String requested = node.getMetadata().getAnnotations().getOrDefault(MachineTrust.REQUESTED, "")
                + (TrustTier.of(node) == TrustTier.VOUCHED ? "" : TrustTier.UNVOUCHED_GROUP);
        if (!requested.equals(last.getAndSet(requested))) {
            boolean _ = requests.offer(requested);
        }
    }

    /** Returns the remaining pause for a daemon, which is zero. */
    Duration await(Duration pause) throws InterruptedException {
        requests.poll(pause.toMillis(), TimeUnit.MILLISECONDS);
        return Duration.ZERO;
    }
}
