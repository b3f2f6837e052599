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
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.billing.ProjectFunds;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.access.PayerChanges;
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

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    private AccountChange(Session session) {
        this.session = session;
    }

    abstract int change(String project);

    @Override
    public Integer call() {
        return change(project.name(session));
    }

    PayerChanges payer(String name) {
        return new PayerChanges(() -> ConsoleOption.ofLogin(session), name);
    }

    int run(Confirmation confirmation, Operation<JsonNode> change, Consumer<JsonNode> report) {
        if (!confirmation.despite(session, change.plan())) {
            return 1;
        }
        report.accept(change.run(session.console()));
        return 0;
    }

    void printAccount(JsonNode account) {
        print(account, () -> new AccountView(account).print(session.console()));
    }

    void print(JsonNode document, Runnable text) {
        if (output.format().isDocument()) {
            session.console().result(Documents.text(document, output.format()));
        } else {
            text.run();
        }
    }

    /** A command that posts one setting of the account. */
    abstract static class Setting extends AccountChange {
        private final String path;

        private Setting(Session session, String path) {
            super(session);
            this.path = path;
        }

        abstract Map<String, String> body();

        /** Returns false if the change would pause the project, and the user declines that. */
        boolean isConfirmed(ProjectFunds funds) {
            return true;
        }

        @Override
        int change(String name) {
            try (BillingApi billing = ConsoleOption.ofLogin(session)) {
                String account = "/v1/projects/" + name;
                JsonNode before = billing.get(account);
                Map<String, String> body = body();
                if (!before.path("deleted").asBoolean() && !isConfirmed(new ProjectFunds(before))) {
                    return 1;
                }
                JsonNode changed = billing.post(account + path, Json.tree(body));
                if (changed.path("repeated").asBoolean()) {
                    session.console()
                            .progress("A " + path.substring(1, path.length() - 1)
                                    + " with this ID was granted before, so nothing was added.");
                } else if (changed.has("repeated")) {
                    session.console()
                            .done("Granted " + Amounts.format(Amounts.parse("AMOUNT", body.getOrDefault("amount", "")))
                                    + ".");
                }
                printAccount(changed);
                return 0;
            }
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
            super(session);
        }

        @Override
        int change(String name) {
            SigningKey signer = key.read(session);
            return run(
                    confirmation,
                    payer(name).link(signer.address().toString(), consent -> SignedText.sign(signer, consent)),
                    this::printAccount);
        }
    }

    @Command(
            description =
                    "With --key, the wallet ends its own link and you need no role in the project. The wallet still pays for the time until now.")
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
            super(session);
        }

        @Override
        int change(String name) {
            if (console.isGiven()
                    || Objects.requireNonNull(command)
                            .commandLine()
                            .getParseResult()
                            .hasMatchedOption("--key")) {
                try (BillingApi billing = console.open(session)) {
                    return asHolder(new WalletHolder(billing, key.read(session)), name);
                }
            }
            try {
                return run(confirmation, payer(name).unlink(), this::printAccount);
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
            String wallet = holder.key().address().toString();
            return run(
                    confirmation,
                    PayerChanges.unlinkAsHolder(wallet, link, () -> holder.unlink(link)),
                    result -> print(
                            result,
                            () -> session.console()
                                    .result("The wallet " + wallet + " no longer pays for " + name + ".")));
        }
    }

    @Command(
            description =
                    "The project is paused when the rest of the limit does not cover two billing periods. From the next period on, it pays nothing beyond the limit.")
    static final class Limit extends Setting {
        @Parameters(paramLabel = "AMOUNT", description = "Dollars per calendar month in UTC, such as 25.50, or 'none'.")
        private String amount = "";

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Limit(Session session) {
            super(session, "/limit");
        }

        @Override
        Map<String, String> body() {
            return Map.of("amount", amount);
        }

        @Override
        boolean isConfirmed(ProjectFunds funds) {
            return amount.equals("none")
                    || confirmation.despite(session, funds.pauseByLimit(Amounts.parse("amount", amount)));
        }
    }

    @Command(description = "The URL receives a POST request with JSON for each warning, pause and resumption.")
    static final class Webhook extends Setting {
        @Parameters(
                paramLabel = "URL",
                description = "An HTTPS URL, '-' to read a secret one from standard input, or 'none'.")
        private String url = "";

        Webhook(Session session) {
            super(session, "/webhook");
        }

        @Override
        Map<String, String> body() {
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
    abstract static class Grant extends Setting {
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
        Map<String, String> body() {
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
        Map<String, String> body() {
            Map<String, String> body = new HashMap<>(super.body());
            body.put("operator", operator);
            return body;
        }
    }
}
