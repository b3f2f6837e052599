// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.machine.Webhook;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Json;

/** Reports each alert once for as long as it lasts. A webhook call that fails is repeated at the next report. One thread calls it. */
public final class AlertDelivery {

    private static final int MAX_QUEUED = 100;

    private final String subject;
    private final Consumer<String> log;
    private final Deque<Alert> unsent = new ArrayDeque<>();
    private List<Alert> reported = List.of();

    /** The subject names the wallet or the node in webhook calls. */
    public AlertDelivery(String subject, Consumer<String> log) {
        this.subject = subject;
        this.log = log;
    }

    /** Parses the URL of a webhook. The error does not repeat it, because it often contains a secret. */
    public static URI webhook(String field, String url) {
        try {
            URI uri = new URI(url.strip());
            if (uri.getHost() != null && List.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
                return uri;
            }
        } catch (URISyntaxException _) {
            // The error below covers this case too.
        }
        throw PaymentErrors.error(PaymentErrors.INVALID, field + " is not an HTTP or HTTPS URL.");
    }

    /** Takes everything that is wrong now. */
    public void report(List<Alert> alerts, Optional<URI> webhook) {
        for (Alert alert : alerts) {
            if (!reported.contains(alert)) {
                log.accept(alert.reason() + ": " + alert.text().replaceAll("\\p{Cc}", "?"));
                if (webhook.isPresent() && unsent.size() < MAX_QUEUED) {
                    unsent.add(alert);
                }
            }
        }
        reported = alerts;
        while (webhook.isPresent() && !unsent.isEmpty() && send(webhook.get(), unsent.getFirst())) {
            unsent.removeFirst();
        }
    }

    private boolean send(URI webhook, Alert alert) {
        String body = Json.object()
                .put("subject", subject)
                .put("reason", alert.reason().name())
                .put("text", alert.text())
                .toString();
        String outcome = "an interruption";
        try {
            int status = Webhook.postUnchecked(webhook, body);
            if (status / 100 == 2) {
                return true;
            }
            outcome = "the status " + status;
        } catch (IOException e) {
            outcome = e.getClass().getSimpleName();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        log.accept("The webhook call ended with " + outcome + ", and will be repeated.");
        return false;
    }
}
