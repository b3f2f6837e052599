// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.ChainOption;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.tree.Leaves;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bill verify}. */
@Command(mixinStandardHelpOptions = true)
final class VerifyBill implements Callable<Integer> {
    private static final int MAX_PERIODS = 1000;
    private static final int PERIODS_PER_PROGRESS_LINE = 20;

    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final UidOption uid = new UidOption();

    @Mixin
    private final TimeRange range = new TimeRange();

    @Option(
            names = "--periods",
            paramLabel = "N",
            description = "Check the newest N billing periods of that time, at most 1000 (default: 100).")
    private int periods = 100;

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Option(names = "--no-chain", description = "Check only the usage records.")
    private boolean withoutChain;

    @Mixin
    private final OutputOption output = new OutputOption();

    /** @param root empty if no root was compared */
    record Result(
            String project,
            int periods,
            int signedRecords,
            long chargeMicros,
            String root,
            List<BillAudit.Settled> wallets) {}

    VerifyBill(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (periods < 1 || periods > MAX_PERIODS) {
            throw BillingErrors.invalid("--periods", Integer.toString(periods), "1 to " + MAX_PERIODS);
        }
        TimeRange.Bounds bounds = range.resolve(Instant.now());
        try (ApiClient api = session.api();
                BillingApi billing = BillingApi.require(api)) {
            print(verify(billing, project.name(session), bounds));
        }
        return 0;
    }

    private Result verify(BillingApi billing, String name, TimeRange.Bounds bounds) {
        String path = "/v1/projects/" + name;
        String same = UidOption.of(uid.account(billing, name));
        Optional<PostedRoot> root = withoutChain
                ? Optional.empty()
                : new PaymentsContract(
                                chain.ofPayments(session, Optional.of(billing)),
                                Pot.parse(billing.get("/payments/pot").toString()))
                        .last();
        List<String> starts = billing.get(path + "/periods" + bounds.query() + same)
                .path("periods")
                .valueStream()
                .map(JsonNode::asText)
                .limit(periods)
                .toList();
        BillAudit audit = new BillAudit(name);
        for (int done = 1; done <= starts.size(); done++) {
            audit.checkPeriod(billing.get(path + "/evidence?period=" + ApiPaths.encode(starts.get(done - 1)) + same));
            if (done % PERIODS_PER_PROGRESS_LINE == 0) {
                session.console().progress("checked " + done + " of " + starts.size() + " periods");
            }
        }
        List<BillAudit.Settled> wallets = root.map(last -> audit.checkRoot(
                        last,
                        Leaves.parse(
                                billing.get("/payments/leaves/" + last.root()).toString()),
                        billing.get(path + "/spent?to=" + Instant.ofEpochSecond(last.periodEnd()) + same)
                                .path("wallets")))
                .orElse(List.of());
        return new Result(
                name,
                starts.size(),
                audit.signedRecords(),
                audit.chargeMicros(),
                root.map(last -> last.root().toString()).orElse(""),
                wallets);
    }

    private void print(Result result) {
        Console console = session.console();
        if (output.format().isDocument()) {
            console.result(Documents.text(Json.tree(result), output.format()));
            return;
        }
        if (result.periods() == 0) {
            console.result("The project " + result.project() + " has no charges to verify in that time.");
            return;
        }
        Facts facts = new Facts(console);
        facts.say("Charges", Amounts.format(result.chargeMicros()) + " match the usage records");
        facts.say(
                "Periods",
                result.periods() + (result.periods() == periods ? " (the newest; --periods checks more)" : ""));
        facts.say("Signatures", result.signedRecords() + " valid");
        facts.say(
                "Root",
                result.wallets().isEmpty()
                        ? withoutChain ? "not checked" : "these charges are not settled yet"
                        : result.root());
        for (BillAudit.Settled wallet : result.wallets()) {
            long rest = wallet.spentMicros() - wallet.verifiedMicros();
            facts.say(
                    "Wallet",
                    wallet.wallet() + " has spent " + Amounts.format(wallet.spentMicros()) + ", as the ledger says");
            if (rest > 0) {
                facts.say(
                        "", Amounts.format(rest) + " of that is for other projects or periods, and was not recomputed");
            }
        }
    }
}
