// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Consumer;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.api.price.PriceList;
import net.statemesh.billing.funds.Webhooks;
import net.statemesh.billing.funds.ZoneView;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Credits;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.client.SignedText;
import net.statemesh.evm.type.Address;
import net.statemesh.postgres.Sql;

/** Shows balances, and changes how a project pays. The caller is authorized already. */
public record ProjectAccounts(
        String zoneName, Ledger ledger, ZoneWallet zoneWallet, ZoneView zone, Webhooks webhooks, InstantSource clock) {
    BilledProject named(String name) {
        Projects.Identity identity = zone.current(name)
                .orElseThrow(() -> new StateMeshException(
                        BillingErrors.NOT_FOUND,
                        "There is no project '" + name + "'.",
                        List.of(),
                        List.of("statemesh projects list")));
        if (!ledger.read(sql -> new Projects(sql).knows(identity))) {
            ledger.write(sql -> new Projects(sql).register(List.of(identity)));
        }
        return ledger.read(sql -> current(sql, identity.uid()));
    }

    ObjectNode zoneSummary() {
        PriceList prices = zone.prices();
        return Request.JSON
                .createObjectNode()
                .put("zone", zoneName)
                .put("wallet", zoneWallet.address())
                .put("periodSeconds", prices.periodSeconds())
                .put("feeBasisPoints", prices.feeBasisPoints())
                .put(
                        "closedUntil",
                        Instant.ofEpochSecond(ledger.position().closedUntil()).toString());
    }

    JsonNode walletSummary(String text) {
        String wallet = address(text);
        return ledger.read(sql -> {
            Book book = new Postings(sql).ofWallets(List.of(wallet));
            long available = book.balance(Kind.AVAILABLE.of(wallet));
            return Request.JSON
                    .createObjectNode()
                    .put("wallet", wallet)
                    .put("availableMicros", available)
                    .put(
                            "heldMicros",
                            book.accounts().stream()
                                    .filter(account -> !account.project().isEmpty())
                                    .mapToLong(book::balance)
                                    .sum())
                    .put(
                            "withdrawingMicros",
                            sql.number(
                                    "select least(coalesce(sum(amount), 0), ?) from withdrawal where wallet = ?",
                                    available,
                                    wallet))
                    .put("withdrawnMicros", book.balance(Kind.WITHDRAWN.of(wallet)))
                    .put("spentMicros", book.spent().getOrDefault(wallet, 0L))
                    .put("earnedMicros", book.balance(Kind.EARNED.of(wallet)));
        });
    }

    ObjectNode summary(BilledProject project) {
        String payer = zoneWallet.payerOf(project);
        Book book = ledger.read(sql -> new Postings(sql).ofWallets(List.of(payer, zoneWallet.address())));
        return Request.JSON
                .createObjectNode()
                .put("zone", zoneName)
                .put("project", project.name())
                .put("state", project.state().reason())
                .put("wallet", payer)
                .put("sponsored", zoneWallet.sponsors(project))
                .put("availableMicros", book.balance(Kind.AVAILABLE.of(payer)))
                .put("heldMicros", book.balance(Kind.HELD.of(payer, project.uid())))
                .put("creditMicros", book.sum(Kind.CREDIT, project.uid()))
                .put("hourlyMicros", project.hourlyMicros())
                .put("requiredMicros", project.requiredMicros())
                .put("monthMicros", project.monthMicros())
                .put(
                        "limitMicros",
                        project.limitMicros().isPresent()
                                ? Long.valueOf(project.limitMicros().getAsLong())
                                : null)
                .put("webhook", project.hasWebhook())
                .put("linkChallenge", project.linkChallenge());
    }

    JsonNode link(BilledProject project, String text, String signature) {
        String wallet = address(text);
        return change(project, sql -> {
            String message = BillingNames.linkMessage(
                    zoneName, project.name(), current(sql, project.uid()).linkChallenge());
            if (SignedText.signer(message, signature)
                    .filter(Address.ofHex(wallet)::equals)
                    .isEmpty()) {
                throw new StateMeshException(
                        BillingErrors.INVALID,
                        "The signature is not that of " + wallet + " for this text:",
                        message.lines().toList(),
                        List.of("sign exactly these lines with personal_sign"));
            }
            new Projects(sql).link(project.uid(), wallet);
        });
    }

    JsonNode unlink(BilledProject project) {
        return change(project, sql -> new Projects(sql).link(project.uid(), ""));
    }

    JsonNode limit(BilledProject project, String amount) {
        OptionalLong micros =
                amount.equals("none") ? OptionalLong.empty() : OptionalLong.of(Amounts.parse("amount", amount));
        return change(project, sql -> new Projects(sql).limit(project.uid(), micros, clock.instant()));
    }

    JsonNode webhook(BilledProject project, String url) {
        String checked = url.equals("none") ? "" : webhooks.check(url).toString();
        return change(project, sql -> new Projects(sql).webhook(project.uid(), checked));
    }

    JsonNode credit(BilledProject project, String id, String amount, String reason, String grantor) {
        long micros = Amounts.parsePositive("amount", amount);
        if (!id.matches("[\\w.-]{1,64}")) {
            throw BillingErrors.invalid("id", id, "1 to 64 letters, digits, dots, hyphens and underscores");
        }
        if (!reason.matches("\\P{Cc}{1,200}")) {
            throw BillingErrors.invalid("reason", reason, "one line of 1 to 200 characters");
        }
        boolean repeated = ledger.change(sql -> {
            Credits credits = new Credits(sql, zoneWallet);
            boolean known = credits.wasGranted(id);
            credits.grant(id, project, micros, reason + " (" + grantor + ")");
            return known;
        });
        return summary(project).put("repeated", repeated);
    }

    private JsonNode change(BilledProject project, Consumer<Sql> work) {
        ledger.write(work);
        return summary(ledger.read(sql -> current(sql, project.uid())));
    }

    private BilledProject current(Sql sql, String uid) {
        return new Projects(sql).find(uid, clock.instant()).orElseThrow();
    }

    private static String address(String text) {
        if (!text.matches("0x\\p{XDigit}{40}")) {
            throw BillingErrors.invalid("wallet", text, "0x and 40 hexadecimal digits");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
