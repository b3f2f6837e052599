// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.machine.Webhook;
import net.statemesh.postgres.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls each project's webhook, oldest call first. A call can arrive twice, and is given up after a day. A URL may hold
 * a secret, so it is never logged or shown.
 *
 * @param allowsPrivate whether plain HTTP and private addresses are allowed, as in a local zone
 */
public record Webhooks(Ledger ledger, String zone, boolean allowsPrivate) {
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(1);
    private static final int MAX_CONCURRENT_CALLS = 32;
    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);

    private record Call(String id, String project, String url, String body) {}

    /** Throws unless the zone may call this URL. Each call checks again. */
    public URI check(String url) {
        try {
            return Webhook.checked(url, allowsPrivate).uri();
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The webhook is not accepted. " + e.getMessage(),
                    List.of(Webhook.accepted(allowsPrivate)),
                    List.of());
        }
    }

    /** Runs in the transaction that changes the project's state, so that a crash loses no call. */
    void enqueue(Sql sql, BilledProject project, String reason, String message, Instant now) {
        if (project.hasWebhook()) {
            String id = UUID.randomUUID().toString();
            String body = JsonNodeFactory.instance
                    .objectNode()
                    .put("id", id)
                    .put("time", now.truncatedTo(ChronoUnit.SECONDS).toString())
                    .put("zone", zone)
                    .put("project", project.name())
                    .put("reason", reason)
                    .put("text", message)
                    .toString();
            sql.update(
                    "insert into notification values (?, ?, ?, ?, 0)", id, project.uid(), body, now.getEpochSecond());
        }
    }

    public void deliver(Instant now) {
        List<Call> due = ledger.read(sql -> sql.list(
                """
                select id, name, webhook, body
                from (select distinct on (project) * from notification order by project, created) oldest join project on uid = oldest.project
                where due <= ? order by due limit ?
                """,
                row -> new Call(row.getString(1), row.getString(2), row.getString(3), row.getString(4)),
                now.getEpochSecond(),
                MAX_CONCURRENT_CALLS));
        due.stream()
                .gather(Gatherers.mapConcurrent(
                        MAX_CONCURRENT_CALLS,
                        call -> Map.entry(call.id(), call.url().isEmpty() || send(call))))
                .forEach(outcome -> ledger.write(sql -> {
                    sql.update(
                            "delete from notification where (id = ? and ?) or created < ?",
                            outcome.getKey(),
                            outcome.getValue(),
                            now.minus(GIVE_UP_AFTER).getEpochSecond());
                    sql.update(
                            "update notification set due = ? where id = ?",
                            now.plus(RETRY_AFTER).getEpochSecond(),
                            outcome.getKey());
                }));
    }

    private boolean send(Call call) {
        try {
            int status = Webhook.checked(call.url(), allowsPrivate).post(call.body());
            LOG.info("project={} event=webhook-called status={}", call.project(), status);
            return status / 100 == 2;
        } catch (IOException | IllegalArgumentException e) {
            LOG.info(
                    "project={} event=webhook-failed cause={}",
                    call.project(),
                    e.getClass().getSimpleName());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
