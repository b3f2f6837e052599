// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import net.statemesh.api.access.UserNames;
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
import net.statemesh.billing.ledger.Deductions;
import net.statemesh.billing.ledger.FormerLinks;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.HeldEarnings;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.client.SignedText;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Json;
import net.statemesh.postgres.Sql;

/**
 * Shows balances, and changes how a project pays. {@link Routes} authorizes access to projects. The summaries of the
 * zone and of wallets are public.
 */
public record ProjectAccounts(
        String zoneName, Ledger ledger, ZoneWallet zoneWallet, ZoneView zone, Webhooks webhooks, InstantSource clock) {
    private static final int MAX_DELETED_PROJECTS = 100;

    ObjectNode zoneSummary() {
        PriceList prices = zone.prices();
        return Json.object()
                .put("zone", zoneName)
                .put("wallet", zoneWallet.address())
                .put("periodSeconds", prices.periodSeconds())
                .put("feeBasisPoints", prices.feeBasisPoints())
                .put(
                        "holdBackSeconds",
                        ledger.read(sql -> new HeldEarnings(sql).holdBack()).toSeconds())
                .put(
                        "closedUntil",
                        Instant.ofEpochSecond(ledger.position().closedUntil()).toString());
    }

    JsonNode walletSummary(String text) {
        String wallet = address(text);
        return ledger.read(sql -> {
            Book book = new Postings(sql).ofWallets(List.of(wallet));
            long available = book.balance(Kind.AVAILABLE.of(wallet));
            long withdrawing = book.balance(Kind.WITHDRAWING.of(wallet));
            return Json.object()
                    .put("wallet", wallet)
                    .put("availableMicros", available + withdrawing)
                    .put("freeMicros", available)
                    .put(
                            "limitMicros",
                            limitOf(sql, wallet, 0)
                                    .map(PotWallets.Limit::hourlyMicros)
                                    .orElse(null))
                    .put("formerMicros", new FormerTotals(sql).withdrawable(wallet, book))
                    .put("refundedMicros", new PotWallets(sql).refunded(wallet))
                    .put("movingMicros", sql.number("select amount from move where wallet = ?", wallet))
                    .put("hourlyMicros", hourlyMicros(sql, wallet))
                    .put(
                            "heldMicros",
                            book.accounts().stream()
                                    .filter(account -> !account.project().isEmpty())
                                    .mapToLong(book::balance)
                                    .sum())
                    .put(
                            "withdrawingMicros",
                            withdrawing
                                    + sql.number(
                                            "select least(coalesce(sum(amount), 0), ?) from withdrawal where wallet = ?",
                                            available,
                                            wallet))
                    .put("withdrawnMicros", book.balance(Kind.WITHDRAWN.of(wallet)))
                    .put("spentMicros", book.spent().getOrDefault(wallet, 0L))
                    .put("earnedMicros", book.balance(Kind.EARNED.of(wallet)))
                    .put("withheldMicros", new Deductions(sql).ofOperator(wallet, Deductions.Reason.CHALLENGES))
                    .put("creditedMicros", new Deductions(sql).ofOperator(wallet, Deductions.Reason.DOWNTIME))
                    .put(
                            "requiredMicros",
                            Holds.requiredMicros(
                                    hourlyMicros(sql, wallet), zone.prices().periodSeconds()));
        });
    }

    /** Returns the existing projects that a wallet pays for, including those that it sponsors. */
    List<BilledProject> paidBy(Sql sql, String wallet) {
        List<String> links = wallet.equals(zoneWallet.address()) ? List.of(wallet, "") : List.of(wallet);
        return wallet.isEmpty()
                ? List.of()
                : new Projects(sql)
                        .linkedTo(links, clock.instant()).stream()
                                .filter(project -> zoneWallet.payerOf(project).equals(wallet))
                                .toList();
    }

    private long hourlyMicros(Sql sql, String wallet) {
        return paidBy(sql, wallet).stream()
                .mapToLong(BilledProject::hourlyMicros)
                .sum();
    }

    ObjectNode summaryWithNamesakes(ProjectLookup.Found found) {
        ObjectNode summary = summary(found.project()).put("deleted", !found.exists());
        ArrayNode others = summary.putArray("deletedProjects");
        found.deleted().stream()
                .filter(other -> !other.uid().equals(found.project().uid()))
                .limit(MAX_DELETED_PROJECTS)
                .forEach(other -> others.addObject()
                        .put("uid", other.uid())
                        .put("created", Instant.ofEpochSecond(other.created()).toString()));
        return summary;
    }

    ObjectNode summary(BilledProject project) {
        String payer = zoneWallet.payerOf(project);
        Book book = ledger.read(sql -> new Postings(sql).ofWallets(List.of(payer, zoneWallet.address())));
        // A sponsored project shows only its own cost, because the sum would read most projects.
        long walletHourly =
                zoneWallet.sponsors(project) ? project.hourlyMicros() : ledger.read(sql -> hourlyMicros(sql, payer));
        Optional<PotWallets.Limit> limit = ledger.read(sql -> limitOf(sql, project.wallet(), project.requiredMicros()));
        return Json.object()
                .put("zone", zoneName)
                .put("project", project.name())
                .put("uid", project.uid())
                .put("state", project.state().reason())
                .put("wallet", payer)
                .put("sponsored", zoneWallet.sponsors(project))
                .put("sponsorable", zoneWallet.sponsorsProjects() && !project.selfService())
                .put("linkedBy", ledger.<String>read(sql -> new Projects(sql).linkedBy(project.uid())))
                .put("periodSeconds", zone.prices().periodSeconds())
                .put("walletHourlyMicros", walletHourly)
                .put(
                        "walletLimitMicros",
                        limit.map(PotWallets.Limit::hourlyMicros).orElse(null))
                .put("neededWalletLimitMicros", neededLimitMicros(project, walletHourly))
                .put(
                        "overWalletLimit",
                        limit.filter(PotWallets.Limit::isOverLimit).isPresent())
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

    /** Returns the limit of a wallet, unless it has no effect while a former balance pays the required amount. */
    private static Optional<PotWallets.Limit> limitOf(Sql sql, String wallet, long requiredMicros) {
        PotWallets wallets = new PotWallets(sql);
        return wallet.isEmpty()
                        || !wallets.apply()
                        || new FormerTotals(sql).of(wallet).balance() >= Math.max(1, requiredMicros)
                ? Optional.empty()
                : Optional.of(wallets.limit(wallet));
    }

    /** Returns the hourly limit that covers a project, with its paused workloads, and the wallet's other projects. */
    private long neededLimitMicros(BilledProject project, long walletHourlyMicros) {
        long own = project.state().pause().isEmpty()
                ? project.hourlyMicros()
                : Holds.hourlyMicrosFor(project.requiredMicros(), zone.prices().periodSeconds()) + 1;
        return Math.max(0, walletHourlyMicros - project.hourlyMicros()) + own;
    }

    JsonNode link(BilledProject project, String text, String signature, String user) {
        String wallet = address(text);
        boolean isMember = zone.hasMember(project.name(), user);
        return change(project, sql -> {
            requireSigned(
                    wallet,
                    BillingNames.linkMessage(
                            zoneName,
                            project.name(),
                            current(sql, project.uid()).linkChallenge()),
                    signature);
            Projects projects = new Projects(sql);
            boolean isPrimaryOwner =
                    UserNames.canonical(projects.owner(project.uid())).equals(user);
            new FormerLinks(sql).requireFewChanges(project.uid(), clock.instant());
            projects.link(project.uid(), wallet, isMember && !isPrimaryOwner ? user : "", clock.instant());
        });
    }

    JsonNode unlink(BilledProject project) {
        return change(project, sql -> new Projects(sql).link(project.uid(), "", "", clock.instant()));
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
        requireIdAndReason(id, reason);
        boolean repeated = ledger.change(sql -> {
            Credits credits = new Credits(sql, zoneWallet);
            boolean known = credits.wasGranted(id);
            credits.grant(id, project, micros, reason + " (" + grantor + ")");
            return known;
        });
        return summary(project).put("repeated", repeated);
    }

    static void requireIdAndReason(String id, String reason) {
        if (!id.matches("[\\w.-]{1,64}")) {
            throw BillingErrors.invalid("id", id, "1 to 64 letters, digits, dots, hyphens and underscores");
        }
        if (!reason.matches("\\P{Cc}{1,200}")) {
            throw BillingErrors.invalid("reason", reason, "one line of 1 to 200 characters");
        }
    }

    private JsonNode change(BilledProject project, Consumer<Sql> work) {
        ledger.write(work);
        return summary(ledger.read(sql -> current(sql, project.uid())));
    }

    private BilledProject current(Sql sql, String uid) {
        return new Projects(sql).find(uid, clock.instant()).orElseThrow();
    }

    static boolean isSigned(String wallet, String message, String signature) {
        return SignedText.signer(message, signature)
                .filter(Address.ofHex(wallet)::equals)
                .isPresent();
    }

    static void requireSigned(String wallet, String message, String signature) {
        if (!isSigned(wallet, message, signature)) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The signature is not that of " + wallet + " for this text:",
                    message.lines().toList(),
                    List.of("sign exactly these lines with personal_sign"));
        }
    }

    static String address(String text) {
        if (!text.matches("0x\\p{XDigit}{40}")) {
            throw BillingErrors.invalid("wallet", text, "0x and 40 hexadecimal digits");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
