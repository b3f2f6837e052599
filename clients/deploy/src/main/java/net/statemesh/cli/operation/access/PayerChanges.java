// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.billing.ProjectFunds;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.machine.Json;

/**
 * Plans the changes of the wallet that pays for a project. The result of each operation is the billing service's
 * response.
 *
 * @param billing opens a client, which this class closes
 */
public record PayerChanges(Supplier<BillingApi> billing, String project) {
    private static final String WORKLOADS = "its applications, databases and virtual machines stop";

    /**
     * Links a wallet, which replaces the present one.
     *
     * @param sign returns the wallet's signature of a text. It is called when the operation runs.
     */
    public Operation<JsonNode> link(String address, UnaryOperator<String> sign) {
        if (!UserNames.isWallet(address)) {
            throw BillingErrors.invalid("wallet", address, "0x and 40 hexadecimal digits");
        }
        String wallet = address.toLowerCase(Locale.ROOT);
        try (BillingApi api = billing.get()) {
            ProjectFunds funds = funds(api);
            String consent = BillingNames.linkMessage(
                    funds.account().path("zone").asText(),
                    project,
                    funds.account().path("linkChallenge").asText());
            return new Operation<>(
                    linkPlan(funds, api.get("/v1/wallets/" + wallet)),
                    _ -> post(Map.of("wallet", wallet, "signature", sign.apply(consent))));
        }
    }

    public Operation<JsonNode> unlink() {
        try (BillingApi api = billing.get()) {
            return new Operation<>(unlinkPlan(funds(api)), _ -> post(Map.of("wallet", "")));
        }
    }

    /**
     * Ends a link as the wallet's holder, who needs no role in the project and so cannot read its account.
     *
     * @param link the entry of the wallet's statement
     */
    public static Operation<JsonNode> unlinkAsHolder(String wallet, JsonNode link, Supplier<JsonNode> unlink) {
        OperationPlan.Builder plan = OperationPlan.asking("Unlink the wallet?");
        stopsPaying(plan, wallet);
        if (link.path("hourlyMicros").asLong() > 0) {
            plan.stops("The project will be paused, and " + WORKLOADS + ", unless a credit or the zone pays for it.");
        }
        return new Operation<>(plan.build(), _ -> unlink.get());
    }

    /** @param summary the billing service's summary of the new wallet */
    static OperationPlan linkPlan(ProjectFunds funds, JsonNode summary) {
        String wallet = summary.path("wallet").asText();
        OperationPlan.Builder plan = OperationPlan.asking("Link the wallet?");
        if (isLinked(funds) && payer(funds).equals(wallet)) {
            return plan.stays("The wallet " + wallet + " already pays for the project.")
                    .build();
        }
        plan.changes("The wallet " + wallet + " pays for the project from now on.");
        if (isLinked(funds)) {
            stopsPaying(plan, payer(funds));
        }
        long free = summary.path("freeMicros")
                .asLong(summary.path("availableMicros").asLong());
        plan.costs("The project costs up to " + Amounts.format(funds.micros("hourly"))
                + " per hour plus traffic, and the wallet has " + Amounts.format(free) + " available.");
        Optional<String> shortage = funds.pauseByWallet(free);
        shortage.ifPresent(amounts -> pause(plan, "the wallet has enough funds", amounts));
        if (shortage.isEmpty() && summary.hasNonNull("limitMicros")) {
            describeLimit(plan, funds, summary);
        }
        return plan.build();
    }

    static OperationPlan unlinkPlan(ProjectFunds funds) {
        OperationPlan.Builder plan = OperationPlan.asking("Unlink the wallet?");
        if (isLinked(funds)) {
            endLink(plan, funds);
        } else {
            plan.stays("No wallet is linked to the project.");
        }
        return plan.build();
    }

    static void endLink(OperationPlan.Builder plan, ProjectFunds funds) {
        stopsPaying(plan, payer(funds));
        if (funds.account().path("sponsorable").asBoolean()) {
            plan.changes("The zone's wallet pays for the project from now on.");
        }
        funds.pauseByUnlinking().ifPresent(amounts -> pause(plan, "another wallet is linked", amounts));
    }

    static boolean isLinked(ProjectFunds funds) {
        return !payer(funds).isEmpty() && !funds.isSponsored();
    }

    private static void describeLimit(OperationPlan.Builder plan, ProjectFunds funds, JsonNode summary) {
        long limit = summary.path("limitMicros").asLong();
        boolean isCounted = payer(funds).equals(summary.path("wallet").asText());
        long cost = summary.path("hourlyMicros").asLong() + (isCounted ? 0 : funds.micros("hourly"));
        // A project that its credit pays for takes nothing from the limit.
        if (cost > limit && funds.pauseByWallet(0).isPresent()) {
            pause(
                    plan,
                    "the wallet's hourly limit is raised",
                    "The wallet's projects will cost " + Amounts.format(cost) + " per hour, and its limit is "
                            + Amounts.format(limit) + ".");
        } else if (limit == 0) {
            plan.costs("The wallet pays for nothing until it has an hourly limit.");
        }
    }

    private static void stopsPaying(OperationPlan.Builder plan, String wallet) {
        plan.changes("The link of the wallet " + wallet + " ends.")
                .costs("The wallet " + wallet + " still pays for the time until now.");
    }

    /** The amounts change by themselves, so they are not among the effects that the user confirms. */
    private static void pause(OperationPlan.Builder plan, String until, String amounts) {
        plan.stops("The project will be paused, and " + WORKLOADS + " until " + until + ".")
                .stays("A paused project keeps its data and its host names.")
                .costs(amounts);
    }

    private static String payer(ProjectFunds funds) {
        return funds.account().path("wallet").asText();
    }

    private ProjectFunds funds(BillingApi api) {
        JsonNode account = api.get("/v1/projects/" + project);
        if (account.path("deleted").asBoolean()) {
            throw new StateMeshException(
                    BillingErrors.NOT_FOUND,
                    "The project '" + project + "' was deleted, so its billing cannot be changed.",
                    "statemesh projects list");
        }
        return new ProjectFunds(account);
    }

    private JsonNode post(Map<String, String> body) {
        try (BillingApi api = billing.get()) {
            return api.post("/v1/projects/" + project + "/wallet", Json.tree(body));
        }
    }
}
