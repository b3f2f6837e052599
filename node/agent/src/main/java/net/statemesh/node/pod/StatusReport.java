// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.daemon.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one pod's status to the API when it changes, with backoff after failures. Only {@link #send} may be called
 * outside the worker's thread.
 */
final class StatusReport {
    private static final Logger LOG = LoggerFactory.getLogger(StatusReport.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(8));

    private final NodeServices node;
    private @Nullable PodStatus delivered;
    private int failures;
    private Instant retryAt = Instant.EPOCH;

    StatusReport(NodeServices node) {
        this.node = node;
    }

    boolean hasChanged(Pod pod, PodStatus status) {
        PodStatus known = delivered != null ? delivered : pod.getStatus();
        return !status.equals(known);
    }

    Instant retryAt() {
        return retryAt;
    }

    /** Blocks, and returns the failure or null. A deleted pod counts as success. */
    @Nullable
    RuntimeException send(Pod pod, PodStatus status) {
        try {
            node.api().patchPodStatus(pod, status);
            return null;
        } catch (KubernetesClientException e) {
            LOG.debug("pod={} status not delivered", pod.getMetadata().getName(), e);
            return e;
        } catch (RuntimeException e) {
            LOG.error("pod={} status not delivered", pod.getMetadata().getName(), e);
            return e;
        }
    }

    void sent(PodStatus status, @Nullable RuntimeException failure, Instant now) {
        if (failure == null) {
            delivered = status;
            failures = 0;
            retryAt = Instant.EPOCH;
        } else {
            failures++;
            retryAt = now.plus(BACKOFF.after(failures));
        }
    }
}
