// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.client.Client;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.util.List;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.zone.plan.application.LastWords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the end of a failed replica's log. */
final class LastLogLines {
    private static final int MAX_BYTES = 512 << 10;
    /** Enough for the stack traces that {@link LastWords} shortens. */
    private static final int MAX_LINES = 300;

    private static final int TIMEOUT_MILLIS = 3000;
    private static final Logger LOG = LoggerFactory.getLogger(LastLogLines.class);

    private final Client client;

    LastLogLines(KubernetesClient client) {
        // The rollback waits for the log, so a node that does not respond gets one short attempt.
        this.client = client.newClient(
                new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                        .withRequestRetryBackoffLimit(0)
                        .withRequestTimeout(TIMEOUT_MILLIS)
                        .build());
    }

    /** Returns the last lines of the failed attempt, or none if they cannot be read. */
    List<String> of(String namespace, ReleaseFailure failure) {
        String replica = failure.replica();
        if (replica == null) {
            return List.of();
        }
        try {
            boolean hasExited = !failure.logLines().isEmpty();
            String log = client.raw("/api/v1/namespaces/" + namespace + "/pods/" + replica + "/log?limitBytes="
                    + MAX_BYTES + "&tailLines=" + MAX_LINES + "&previous=" + hasExited);
            return log == null ? List.of() : LastWords.lines(log);
        } catch (KubernetesClientException e) {
            LOG.info("no log of replica={}: {}", replica, e.getMessage());
            return List.of();
        }
    }
}
