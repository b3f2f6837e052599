// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.billing.ProjectFunds;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;

/** Prints how a project pays, and what to do if it cannot. */
record AccountView(JsonNode account) {
    void print(Console console) {
        Facts facts = new Facts(console);
        facts.say("Project", account.path("project").asText());
        if (account.path("deleted").asBoolean()) {
            facts.say("State", "Deleted");
        } else {
            printFunds(facts);
        }
        account.path("deletedProjects")
                .forEach(other -> facts.say(
                        "Same name",
                        "a deleted project from " + other.path("created").asText() + ": statemesh bill --uid "
                                + other.path("uid").asText()));
    }

    private void printFunds(Facts facts) {
        ProjectFunds funds = new ProjectFunds(account);
        facts.say("State", account.path("state").asText());
        facts.say("Wallet", wallet().isEmpty() ? "none" : wallet() + (funds.isSponsored() ? " (the zone pays)" : ""));
        if (!funds.isSponsored()) {
            facts.say(
                    "Balance",
                    dollars("available") + " available, " + dollars("held") + " held"
                            + (micros("credit") > 0 ? ", " + dollars("credit") + " credit" : ""));
        } else if (micros("credit") > 0) {
            facts.say("Balance", dollars("credit") + " credit");
        }
        if (micros("hourly") > 0) {
            facts.say(
                    "Cost",
                    "up to " + dollars("hourly") + " per hour plus traffic"
                            + (funds.isSponsored() ? "" : "; the balance lasts " + funds.lasts(micros("hourly"))));
        }
        if (account.hasNonNull("limitMicros")) {
            facts.say("Spend limit", dollars("month") + " of " + dollars("limit") + " this month");
        }
        if (account.hasNonNull("walletLimitMicros")) {
            facts.say(
                    "Wallet limit",
                    dollars("walletHourly") + " of " + dollars("walletLimit") + " per hour, for all of its projects");
        }
        if (account.path("webhook").asBoolean()) {
            facts.say("Webhook", "set");
        }
        advice().forEach(step -> facts.say("Next", step));
    }

    private List<String> advice() {
        List<String> steps = new ArrayList<>();
        long required = Math.max(1, micros("required"));
        if (funds() < required) {
            if (wallet().isEmpty() || account.path("sponsored").asBoolean()) {
                steps.add("link a wallet: statemesh bill link --key FILE");
            }
            steps.add("deposit at least " + Amounts.format(required - funds())
                    + ": statemesh wallet deposit AMOUNT --key FILE");
        }
        if (account.hasNonNull("limitMicros") && micros("limit") < micros("month") + required) {
            steps.add("raise the limit to at least " + Amounts.format(micros("month") + required)
                    + ": statemesh bill limit AMOUNT");
        }
        if (funds() >= required && new ProjectFunds(account).isNearWalletLimit()) {
            steps.add("raise the wallet's hourly limit above "
                    + Amounts.format(Math.max(micros("neededWalletLimit"), micros("walletLimit")))
                    + ": statemesh wallet limit AMOUNT --key FILE");
        }
        return steps;
    }

    private String wallet() {
        return account.path("wallet").asText();
    }

    private long funds() {
        return new ProjectFunds(account).balanceMicros();
    }

    private long micros(String field) {
        return account.path(field + "Micros").asLong();
    }

    private String dollars(String field) {
        return Amounts.format(micros(field));
    }
}
