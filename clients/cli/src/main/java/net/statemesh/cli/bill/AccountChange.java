// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.billing.ProjectFunds;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.SignedText;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * A command that changes how a project pays, and prints the result. The billing service authorizes and validates the
 * change.
 */
@Command(mixinStandardHelpOptions = true)
abstract class AccountChange implements Callable<Integer> {
    final Session session;
    private final String path;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    private AccountChange(Session session, String path) {
        this.session = session;
        this.path = path;
    }

    abstract Map<String, String> body(String project, JsonNode account);

    /** Returns false if the change would pause the project, and the user declines that. */
    boolean isConfirmed(BillingApi billing, ProjectFunds funds, Map<String, String> body) {
        return true;
    }

    @Override
    public Integer call() {
        String name = project.name(session);
        try (BillingApi billing = open()) {
            return change(billing, name);
        }
    }

    BillingApi open() {
        return ConsoleOption.ofLogin(session);
    }

    int change(BillingApi billing, String name) {
        String account = "/v1/projects/" + name;
        JsonNode before = billing.get(account);
        Map<String, String> body = body(name, before);
        if (!before.path("deleted").asBoolean() && !isConfirmed(billing, new ProjectFunds(before), body)) {
            return 1;
        }
        JsonNode changed = billing.post(account + path, Json.tree(body));
        if (changed.path("repeated").asBoolean()) {
            session.console()
                    .progress("A " + path.substring(1, path.length() - 1)
                            + " with this ID was granted before, so nothing was added.");
        } else if (changed.has("repeated")) {
            session.console()
                    .done("Granted " + Amounts.format(Amounts.parse("AMOUNT", body.getOrDefault("amount", ""))) + ".");
        }
        print(changed, () -> new AccountView(changed).print(session.console()));
        return 0;
    }

    void print(JsonNode document, Runnable text) {
        if (output.format().isDocument()) {
            session.console().result(Documents.text(document, output.format()));
        } else {
            text.run();
        }
    }

    @Command(
            description =
                    "The wallet's key signs its consent and stays on this machine. Deposit first: a project whose wallet is empty is paused.")
    static final class Link extends AccountChange {
        @Mixin
        private final AccountKey key = new AccountKey();

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Link(Session session) {
            super(session, "/wallet");
        }

        @Override
        Map<String, String> body(String project, JsonNode account) {
            SigningKey signer = key.read(session);
            String message = BillingNames.linkMessage(
                    account.path("zone").asText(),
                    project,
                    account.path("linkChallenge").asText());
            return Map.of("wallet", signer.address().toString(), "signature", SignedText.sign(signer, message));
        }

        @Override
        boolean isConfirmed(BillingApi billing, ProjectFunds funds, Map<String, String> body) {
            String wallet = body.getOrDefault("wallet", "");
            long available =
                    billing.get("/v1/wallets/" + wallet).path("availableMicros").asLong();
            return wallet.equalsIgnoreCase(funds.account().path("wallet").asText())
                    || confirmation.despite(session, funds.pauseByWallet(available));
        }
    }

    @Command(
            description =
                    "With --key, the wallet ends its own link and you need no role in the project. The wallet's hold still pays for the open billing period.")
    static final class Unlink extends AccountChange {
        @Mixin
        private final AccountKey key = new AccountKey();

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        @Mixin
        private final ConsoleOption console = new ConsoleOption();

        @Spec
        private @Nullable CommandSpec command;

        Unlink(Session session) {
            super(session, "/wallet");
        }

        @Override
        Map<String, String> body(String project, JsonNode account) {
            return Map.of("wallet", "");
        }

        @Override
        boolean isConfirmed(BillingApi billing, ProjectFunds funds, Map<String, String> body) {
            return confirmation.despite(session, funds.pauseByUnlinking());
        }

        @Override
        BillingApi open() {
            return console.open(session);
        }

        @Override
        int change(BillingApi billing, String name) {
            if (console.isGiven()
                    || Objects.requireNonNull(command)
                            .commandLine()
                            .getParseResult()
                            .hasMatchedOption("--key")) {
                return asHolder(new WalletHolder(billing, key.read(session)), name);
            }
            try {
                return super.change(billing, name);
            } catch (StateMeshException e) {
                throw e.code().code().equals(BillingErrors.FORBIDDEN.code())
                        ? new StateMeshException(
                                e.code(),
                                e.sentence(),
                                e.evidence(),
                                List.of("as the wallet's holder: statemesh bill unlink --key FILE --project " + name),
                                e)
                        : e;
            }
        }

        private int asHolder(WalletHolder holder, String name) {
            JsonNode link = holder.link(name);
            Optional<String> warning = link.path("hourlyMicros").asLong() == 0
                    ? Optional.empty()
                    : Optional.of("The project " + name + " will be paused, unless a credit or the zone pays for it.");
            if (!confirmation.despite(session, warning)) {
                return 1;
            }
            print(
                    holder.unlink(link),
                    () -> session.console()
                            .result("The wallet " + holder.key().address() + " no longer pays for " + name + "."));
            return 0;
        }
    }

    @Command(
            description =
                    "The project is paused when the rest of the limit does not cover two billing periods. From the next period on, it pays nothing beyond the limit.")
    static final class Limit extends AccountChange {
        @Parameters(paramLabel = "AMOUNT", description = "Dollars per calendar month in UTC, such as 25.50, or 'none'.")
        private String amount = "";

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Limit(Session session) {
            super(session, "/limit");
        }

        @Override
        Map<String, String> body(String project, JsonNode account) {
            return Map.of("amount", amount);
        }

        @Override
        boolean isConfirmed(BillingApi billing, ProjectFunds funds, Map<String, String> body) {
            return amount.equals("none")
                    || confirmation.despite(session, funds.pauseByLimit(Amounts.parse("amount", amount)));
        }
    }

    @Command(description = "The URL receives a POST request with JSON for each warning, pause and resumption.")
    static final class Webhook extends AccountChange {
        @Parameters(
                paramLabel = "URL",
                description = "An HTTPS URL, '-' to read a secret one from standard input, or 'none'.")
        private String url = "";

        Webhook(Session session) {
            super(session, "/webhook");
        }

        @Override
        Map<String, String> body(String project, JsonNode account) {
            return Map.of(
                    "url",
                    url.equals("-")
                            ? new BufferedReader(new InputStreamReader(
                                            session.environment().in(), UTF_8))
                                    .lines()
                                    .findFirst()
                                    .orElse("")
                                    .strip()
                            : url);
        }
    }

    /** An administrator gives a project money, once for each ID. */
    abstract static class Grant extends AccountChange {
        private final String noun;

        @Parameters(paramLabel = "AMOUNT", description = "Dollars, such as 5 or 0.25.")
        private String amount = "";

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                required = true,
                description = "Reason to record in the ledger.")
        private String reason = "";

        @Option(
                names = "--id",
                paramLabel = "ID",
                description =
                        "Idempotency key: repeating the command with it grants the amount once (default: a new ID).")
        private @Nullable String id;

        private Grant(Session session, String noun) {
            super(session, "/" + noun + "s");
            this.noun = noun;
        }

        @Override
        Map<String, String> body(String project, JsonNode account) {
            String dollars = Amounts.decimal(Amounts.parsePositive("AMOUNT", amount));
            String key =
                    Objects.requireNonNullElseGet(id, () -> UUID.randomUUID().toString());
            session.console().progress("The request for the " + noun + " has the ID " + key + ".");
            return Map.of("id", key, "amount", dollars, "reason", reason);
        }
    }

    @Command(description = "A project spends its credit before its own funds, and cannot withdraw it.")
    static final class Credit extends Grant {
        Credit(Session session) {
            super(session, "credit");
        }
    }

    @Command(description = "The wallet can spend or withdraw a refund. See 'statemesh settlement hold-back'.")
    static final class Refund extends Grant {
        @Option(
                names = "--operator",
                paramLabel = "ADDRESS",
                required = true,
                description = "The wallet whose held earnings pay the refund.")
        private String operator = "";

        Refund(Session session) {
            super(session, "refund");
        }

        @Override
        Map<String, String> body(String project, JsonNode account) {
            Map<String, String> body = new HashMap<>(super.body(project, account));
            body.put("operator", operator);
            return body;
        }
    }
}
