// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.machine.AddressScope;
import net.statemesh.machine.BoundedHttpClient;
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
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(1);
    private static final int MAX_CONCURRENT_CALLS = 32;
    private static final int MAX_URL_LENGTH = 2000;
    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);

    private record Call(String id, String project, String url, String body) {}

    /**
     * Throws unless the zone may call this URL. Each call checks again. A name that then switches to a private server
     * fails TLS verification there.
     */
    public URI check(String url) {
        try {
            URI uri = new URI(url);
            if (url.length() <= MAX_URL_LENGTH
                    && ("https".equals(uri.getScheme()) || (allowsPrivate && "http".equals(uri.getScheme())))
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && Stream.of(InetAddress.getAllByName(uri.getHost())).allMatch(this::allows)) {
                return uri;
            }
            throw refused("Its scheme or address is not allowed.");
        } catch (URISyntaxException _) {
            throw refused("It is not a URL.");
        } catch (UnknownHostException _) {
            throw refused("Its host name does not resolve.");
        }
    }

    private StateMeshException refused(String why) {
        return new StateMeshException(
                BillingErrors.INVALID,
                "The webhook is not accepted. " + why,
                List.of("accepted: " + (allowsPrivate ? "an HTTP or HTTPS URL" : "an HTTPS URL of a public host")
                        + ", without a user name, of up to " + MAX_URL_LENGTH + " characters"),
                List.of());
    }

    private boolean allows(InetAddress address) {
        return AddressScope.of(address).isAllowed(allowsPrivate);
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
        try (BoundedHttpClient http = new BoundedHttpClient(options -> options.connectTimeout(TIMEOUT))) {
            HttpResponse<InputStream> response = http.streaming()
                    .send(
                            HttpRequest.newBuilder(check(call.url()))
                                    .timeout(TIMEOUT)
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(call.body()))
                                    .build(),
                            HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            LOG.info("project={} event=webhook-called status={}", call.project(), response.statusCode());
            return response.statusCode() / 100 == 2;
        } catch (IOException | StateMeshException | IllegalArgumentException e) {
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
