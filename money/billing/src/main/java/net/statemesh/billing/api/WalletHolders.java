// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.machine.Json;
import net.statemesh.postgres.Sql;

/** What the holder of a wallet can do with its signature alone, without a login or a role in any project. */
record WalletHolders(ProjectAccounts accounts) {
    private static final Duration MAX_SIGNATURE_LIFE = Duration.ofHours(1);
    private static final int MAX_PROJECTS = 100_000;

    /** Returns the wallet's links, and what it has paid for each project in the periods that start in the range. */
    JsonNode statement(String address, Request request) {
        String wallet = ProjectAccounts.address(address);
        String expires = request.text("expires");
        requireCurrent(expires);
        ProjectAccounts.requireSigned(
                wallet, BillingNames.statementMessage(accounts.zoneName(), expires), request.text("signature"));
        long from = request.time("from", 0);
        long to = request.time("to", Long.MAX_VALUE);
        Statements.requireOrdered(from, to);
        return accounts.ledger().read(sql -> {
            ObjectNode statement = Json.object()
                    .put("wallet", wallet)
                    .put("refundedMicros", new PotWallets(sql).refunded(wallet))
                    .put(
                            "paidMicros",
                            sql.number(
                                    "select sum(amount) from payment where wallet = ? and period >= ? and period < ?",
                                    wallet,
                                    from,
                                    to));
            statement.putArray("projects").addAll(payments(sql, wallet, from, to));
            ArrayNode links = statement.putArray("links");
            new Projects(sql)
                    .linkedTo(List.of(wallet), accounts.clock().instant())
                    .forEach(project -> links.addObject()
                            .put("project", project.name())
                            .put("hourlyMicros", project.hourlyMicros())
                            .put("linkChallenge", project.linkChallenge()));
            return statement;
        });
    }

    /** The response is the same for a project that does not exist and for one that another wallet pays for. */
    JsonNode unlink(String address, String name, String signature) {
        String wallet = ProjectAccounts.address(address);
        // Only a valid signature takes the ledger's lock, which the accounting needs.
        BilledProject project =
                accounts
                        .ledger()
                        .read(sql -> new Projects(sql)
                                .linkedTo(List.of(wallet), accounts.clock().instant()))
                        .stream()
                        .filter(each -> each.name().equals(name)
                                && ProjectAccounts.isSigned(
                                        wallet,
                                        BillingNames.unlinkMessage(accounts.zoneName(), name, each.linkChallenge()),
                                        signature))
                        .findFirst()
                        .orElseThrow(() -> notLinked(wallet, name));
        if (!accounts.ledger()
                .change(sql -> new Projects(sql)
                        .endLink(
                                project.uid(), project.links(), accounts.clock().instant()))) {
            throw notLinked(wallet, name);
        }
        return Json.object().put("project", name).put("unlinked", wallet);
    }

    private static StateMeshException notLinked(String wallet, String project) {
        return new StateMeshException(
                BillingErrors.INVALID,
                "The wallet " + wallet + " is not linked to the project '" + project
                        + "', or has not signed its current challenge.",
                List.of(),
                List.of("statemesh wallet statement --key FILE"));
    }

    /** A ledger that was restored or has recovered from a theft has payments without a project, which have an empty name here. */
    private static List<ObjectNode> payments(Sql sql, String wallet, long from, long to) {
        return sql.list(
                """
                select coalesce(name, ''), payment.project, coalesce(deleted, 0) <> 0, sum(amount)
                from payment left join project on uid = payment.project
                where payment.wallet = ? and period >= ? and period < ? group by 1, 2, 3 having sum(amount) <> 0 order by 1, 2 limit ?
                """,
                row -> Json.object()
                        .put("project", row.getString(1))
                        .put("uid", row.getString(2))
                        .put("deleted", row.getBoolean(3))
                        .put("paidMicros", row.getLong(4)),
                wallet,
                from,
                to,
                MAX_PROJECTS);
    }

    private void requireCurrent(String expires) {
        Instant now = accounts.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Instant latest = now.plus(MAX_SIGNATURE_LIFE);
        boolean isCurrent;
        try {
            Instant time = Instant.parse(expires);
            isCurrent = time.isAfter(now) && !time.isAfter(latest);
        } catch (DateTimeException _) {
            isCurrent = false;
        }
        if (!isCurrent) {
            throw BillingErrors.invalid("expires", expires, "a time after " + now + " and up to " + latest);
        }
    }
}
