// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClientException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Retry;
import net.statemesh.postgres.PostgresErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the API server and the database, which start at the same time as the billing service. */
final class BillingStartup {
    private static final Logger LOG = LoggerFactory.getLogger(BillingStartup.class);
    private static final int MAX_ATTEMPTS = 30;

    private BillingStartup() {}

    /** Repeats an idempotent step while either of them fails. Any other error, and the last one, is thrown. */
    static void retry(Runnable step) {
        new Retry(MAX_ATTEMPTS, Daemon.BACKOFF::after, BillingStartup::isStarting).run(step::run);
    }

    private static boolean isStarting(Exception e) {
        boolean isStarting = e instanceof KubernetesClientException
                || (e instanceof StateMeshException known && known.code().equals(PostgresErrors.FAILED));
        if (isStarting) {
            LOG.warn("event=start-delayed cause=\"{}\"", e.getMessage());
        }
        return isStarting;
    }
}
