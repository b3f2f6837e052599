// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.url.FirstAnswer;

/**
 * Checks that a serving application is reachable at its generated URL, whose host begins with {@code NAME-ID}. A URL
 * that is not routed in time fails the command, although the change stays. An error response is only a warning, as is a
 * check that {@link FirstAnswer} skips because of DNS or an unknown CA.
 */
public final class UrlCheck {
    private UrlCheck() {}

    /**
     * Polls for {@code within}, capped at {@link FirstAnswer#PATIENCE}; the last request may run past that. Does
     * nothing without a generated HTTPS URL or a ready replica. Custom hosts are skipped, because they may have no DNS
     * record yet.
     */
    public static void await(
            FirstAnswer firstAnswer, ApplicationView application, DeployListener listener, Duration within) {
        Optional<URI> url = generated(application);
        if (url.isEmpty() || application.readyReplicas() == 0) {
            return;
        }
        Duration patience = within.compareTo(FirstAnswer.PATIENCE) < 0 ? within : FirstAnswer.PATIENCE;
        firstAnswer
                .await(url.get(), patience, obstacle -> listener.progress("  ! " + obstacle))
                .filter(answer -> !answer.isGood())
                .ifPresent(answer -> listener.progress("  ! " + url.get() + " returned " + answer));
    }

    private static Optional<URI> generated(ApplicationView application) {
        return application.urls().stream()
                .map(URI::create)
                .filter(url -> url.getScheme().equals("https")
                        && url.getHost() != null
                        && url.getHost().startsWith(application.name() + "-" + application.id() + "."))
                .findFirst();
    }
}
