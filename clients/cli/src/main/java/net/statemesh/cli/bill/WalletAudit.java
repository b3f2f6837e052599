// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.metering.evidence.MeteringErrors;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.watch.UsageAudit;

/** Verifies a wallet's payments for all of its projects, as {@code bill verify} does for one. One thread calls it. */
public final class WalletAudit implements UsageAudit {
    /** A late usage record can adjust a period for a day after its end. */
    private static final long ADJUSTABLE_SECONDS = Duration.ofDays(2).toSeconds();

    /** These functions return the wallet's statement for a query, and the document at a path of the billing service. */
    record Bills(Function<String, JsonNode> statement, Function<String, JsonNode> document) {}

    private record Project(String name, String uid, long paidMicros) {}

    private record Period(String uid, long start) {}

    private final Supplier<BillingApi> service;
    private final SigningKey wallet;

    /** What this audit has accepted for each recent period, so that a zone cannot charge a period again as an adjustment. */
    private final Map<Period, NavigableMap<Long, Long>> acceptedByRoot = new HashMap<>();

    /** The supplier opens a client with the user's login. */
    public WalletAudit(Supplier<BillingApi> service, SigningKey wallet) {
        this.service = service;
        this.wallet = wallet;
    }

    @Override
    public Result explain(long after, long until, long micros) {
        try (BillingApi billing = service.get()) {
            return explain(new Bills(new WalletHolder(billing, wallet)::statement, billing::get), after, until, micros);
        }
    }

    Result explain(Bills billing, long after, long until, long micros) {
        long earliest = Math.max(0, after - ADJUSTABLE_SECONDS);
        acceptedByRoot.keySet().removeIf(period -> period.start() < earliest);
        Tally tally = new Tally(after, until);
        try {
            tally.add(billing, after, until);
            if (tally.verified < micros && earliest < after) {
                tally.add(billing, earliest, after);
            }
            return new Result(tally.verified, tally.unreadable, Optional.empty());
        } catch (StateMeshException e) {
            if (!e.code().equals(BillingErrors.MISMATCH) && !e.code().equals(MeteringErrors.INVALID_EVIDENCE)) {
                throw e;
            }
            return new Result(
                    0, 0, Optional.of("its bill is wrong: " + e.sentence().replaceFirst("\\.$", "")));
        }
    }

    /** The payments that one root may contain. */
    private final class Tally {
        private final long after;
        private final long until;
        private long verified;
        private long unreadable;

        Tally(long after, long until) {
            this.after = after;
            this.until = until;
        }

        /** Adds the payments for the periods that start in a range. */
        void add(Bills billing, long from, long to) {
            String range = "?from=" + Instant.ofEpochSecond(from) + "&to=" + Instant.ofEpochSecond(to);
            billing.statement()
                    .apply(range)
                    .path("projects")
                    .valueStream()
                    .map(row -> new Project(
                            row.path("project").asText(),
                            row.path("uid").asText(),
                            row.path("paidMicros").asLong()))
                    .distinct()
                    .forEach(project -> add(billing, project, range));
        }

        private void add(Bills billing, Project project, String range) {
            String path = "/v1/projects/" + ApiPaths.encode(project.name());
            String same = "&uid=" + ApiPaths.encode(project.uid());
            Optional<JsonNode> starts =
                    project.name().isEmpty() ? Optional.empty() : ifReadable(billing, path + "/periods" + range + same);
            // Without an earlier root, the range can exceed what the zone keeps or lists.
            if (starts.isEmpty() || after == 0) {
                unreadable += Math.max(0, project.paidMicros());
            }
            long newerStart = until;
            for (JsonNode start : starts.map(list -> list.path("periods")).orElse(Json.object())) {
                JsonNode period =
                        billing.document().apply(path + "/evidence?period=" + ApiPaths.encode(start.asText()) + same);
                // The periods come newest first, and one that overlaps another explains nothing.
                if (BillAudit.seconds(period, "to") <= newerStart) {
                    newerStart = BillAudit.seconds(period, "from");
                    add(project, period, newerStart);
                }
            }
        }

        private void add(Project project, JsonNode period, long start) {
            long paid = period.path("payments")
                    .valueStream()
                    .filter(payment -> payment.path("wallet")
                            .asText()
                            .equals(wallet.address().toString()))
                    .filter(payment -> BillAudit.seconds(payment, "booked") > after
                            && BillAudit.seconds(payment, "booked") <= until)
                    .mapToLong(payment -> Math.max(0, payment.path("micros").asLong()))
                    .sum();
            BillAudit audit = new BillAudit(project.name());
            audit.checkPeriod(period);
            Period key = new Period(project.uid(), start);
            if (start < after && !acceptedByRoot.containsKey(key)) {
                unreadable += paid;
                return;
            }
            NavigableMap<Long, Long> accepted = acceptedByRoot.computeIfAbsent(key, _ -> new TreeMap<>());
            // An entry for a later time belongs to a root that was rejected.
            accepted.tailMap(after, false).clear();
            long earlier = accepted.values().stream().mapToLong(Long::longValue).sum();
            long explained = Math.clamp(audit.chargeMicros() - earlier, 0, paid);
            accepted.put(until, explained);
            verified += explained;
            // A negative adjustment can have lowered the charge after it was paid.
            long reversed = StatementLine.in(period).stream()
                    .mapToLong(line -> Math.max(0, -line.chargeMicros()))
                    .sum();
            unreadable += Math.min(paid - explained, reversed);
        }
    }

    private static Optional<JsonNode> ifReadable(Bills billing, String path) {
        try {
            return Optional.of(billing.document().apply(path));
        } catch (StateMeshException e) {
            if (!List.of(BillingErrors.FORBIDDEN.code(), BillingErrors.NOT_FOUND.code())
                    .contains(e.code().code())) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
