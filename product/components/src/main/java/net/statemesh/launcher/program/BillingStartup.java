// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.postgres.PostgresErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the API server and the database, which start at the same time as the billing service. */
final class BillingStartup {
    private static final Logger LOG = LoggerFactory.getLogger(BillingStartup.class);
    private static final int MAX_ATTEMPTS = 30;

    private BillingStartup() {}

    /** Repeats an idempotent step while either of them fails. Any other error, and the last one, is thrown. */
    static void retry(Runnable step) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                step.run();
                return;
            } catch (KubernetesClientException | StateMeshException e) {
                if (attempt == MAX_ATTEMPTS
                        || (e instanceof StateMeshException known
                                && !known.code().equals(PostgresErrors.FAILED))) {
                    throw e;
                }
                LOG.warn("event=start-delayed attempt={} cause=\"{}\"", attempt, e.getMessage());
                TimeUnit.MILLISECONDS.sleep(Daemon.BACKOFF.after(attempt).toMillis());
            }
        }
    }
}
