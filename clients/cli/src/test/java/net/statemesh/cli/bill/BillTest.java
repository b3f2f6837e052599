// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.output.Console;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.watch.UsageAudit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class BillTest {
    private static final SigningKey PAYER = SigningKey.of(Word.of(9));
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final SigningKey NODE = KeyFile.generate();
    private static final Address WALLET = Address.of(Word.ONE);

    private final BillAudit audit = new BillAudit("shop");

    private static StatementLine line(String workload, long micros) {
        return new StatementLine(
                workload, Meter.CPU, "node-1", NODE.address().toString(), 3_500_000, false, 360_000, micros, 0, micros);
    }

    /** One vCPU for six minutes, which costs 350 micro-dollars. */
    private static JsonNode period(long billed, long paid) {
        Allocation pod = new Allocation(
                "id",
                "shop",
                "web",
                "web-0",
                "node-1",
                NODE.address().toString(),
                new Reservation(1000, 0, 0, 0),
                Prices.DEFAULT);
        String end = Instant.ofEpochSecond(360).toString();
        return JSON.valueToTree(Map.of(
                "from",
                Instant.EPOCH.toString(),
                "to",
                end,
                "lines",
                List.of(line("web", billed)),
                "payments",
                List.of(Map.of("wallet", WALLET.toString(), "micros", paid, "booked", end)),
                "evidence",
                List.of(
                        Evidence.signed(NODE, 1, List.of(new Claim("id", 0, 360, 0, 0, 0))),
                        Evidence.of(Evidence.MASTER, 1, List.of(new Observation(pod, 0, 360))))));
    }

    /** Returns a zone that bills the test's period a number of times, and says that the wallet paid for it at an epoch second. */
    private static WalletAudit.Bills bills(long billed, long booked, int copies) {
        JsonNode period = period(billed, billed);
        period.withObject("/payments/0")
                .put("booked", Instant.ofEpochSecond(booked).toString())
                .put("wallet", PAYER.address().toString());
        JsonNode statement = JSON.valueToTree(
                Map.of("projects", List.of(Map.of("project", "shop", "uid", "1", "paidMicros", billed))));
        JsonNode starts = JSON.valueToTree(Map.of("periods", Collections.nCopies(copies, Instant.EPOCH.toString())));
        return new WalletAudit.Bills(
                range -> range.startsWith("?from=" + Instant.EPOCH) ? statement : JSON.createObjectNode(),
                path -> path.contains("/periods") ? starts : period);
    }

    private static WalletAudit walletAudit() {
        return new WalletAudit(
                () -> {
                    throw new AssertionError("the test provides the bills");
                },
                PAYER);
    }

    @Test
    void aWalletsAuditCountsEachPeriodOnce() {
        WalletAudit wallet = walletAudit();

        assertThat(wallet.explain(bills(350, 360, 2), 0, 360, 700).verifiedMicros())
                .isEqualTo(350);
        assertThat(wallet.explain(bills(350, 720, 1), 360, 720, 350))
                .isEqualTo(new UsageAudit.Result(0, 0, Optional.empty()));
        assertThat(walletAudit().explain(bills(350, 720, 1), 360, 720, 350))
                .as("an audit that has not seen the period's first payment")
                .isEqualTo(new UsageAudit.Result(0, 350, Optional.empty()));
    }

    @Test
    void aWalletsAuditNamesABillThatContradictsItsRecords() {
        assertThat(walletAudit().explain(bills(351, 360, 1), 0, 360, 351).fault())
                .hasValueSatisfying(fault -> assertThat(fault).contains("does not match its usage records"));
    }

    private static Leaves spent(long micros) {
        return leaves(micros, micros);
    }

    private static Leaves leaves(long spent, long earned) {
        return new Leaves(
                new Pot(1, WALLET, WALLET, Word.ONE),
                List.of(
                        new Leaves.Leaf(WALLET, Leaves.Kind.SPENT, spent),
                        new Leaves.Leaf(NODE.address(), Leaves.Kind.EARNED, earned)));
    }

    private List<BillAudit.Settled> checkRoot(long onChain, long published) {
        return audit.checkRoot(
                new PostedRoot(0, spent(onChain).root(), 360, onChain, 0, Address.ZERO),
                spent(published),
                JSON.valueToTree(List.of(Map.of("wallet", WALLET.toString(), "micros", 350))));
    }

    @Test
    void auditFindsOneMicroDollarTooMuchAtEveryStep() {
        audit.checkPeriod(period(350, 350));

        assertThat(checkRoot(350, 350)).containsExactly(new BillAudit.Settled(WALLET.toString(), 350, 350));
        assertThatThrownBy(() -> audit.checkPeriod(period(351, 351)))
                .hasMessageContaining("does not match its usage records");
        assertThatThrownBy(() -> audit.checkPeriod(period(350, 351))).hasMessageContaining("took $0.000351");
        assertThatThrownBy(() -> checkRoot(351, 351)).hasMessageContaining("$0.000351 on the chain");
        assertThatThrownBy(() -> checkRoot(351, 350)).hasMessageContaining("do not belong to the root");
    }

    @ParameterizedTest
    @CsvSource({"350, 349, 349", "350, 351, 351", "350, 350, 0"})
    void auditRefusesARootWhoseSumsDiffer(long spent, long earned, long posted) {
        Leaves leaves = leaves(spent, earned);
        PostedRoot root = new PostedRoot(0, leaves.root(), 360, posted, 0, Address.ZERO);

        assertThatThrownBy(() -> audit.checkRoot(root, leaves, JSON.createArrayNode()))
                .hasMessageContaining("The sums of the root");
    }

    @Test
    void accountShowsNeitherTheSponsorsBalanceNorTheFundsOfADeletedProject() {
        ObjectNode account = JSON.createObjectNode()
                .put("availableMicros", 7_200_000)
                .put("hourlyMicros", 1000)
                .put("walletHourlyMicros", 4000);

        assertThat(printed(account)).contains("$7.20 available", "lasts 75 days");
        assertThat(printed(account.deepCopy().put("sponsored", true))).doesNotContain("$7.20", "lasts");
        assertThat(printed(account.put("deleted", true))).contains("Deleted").doesNotContain("$");
    }

    private static String printed(JsonNode account) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        new AccountView(account).print(new Console(out, out, false, false, false));
        return bytes.toString(UTF_8);
    }

    @Test
    void auditRefusesAnAlteredRecord() {
        JsonNode period = period(350, 350);
        period.withObject("/evidence/0").put("sequence", 2);

        assertThatThrownBy(() -> audit.checkPeriod(period)).isInstanceOf(StateMeshException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@sum(1)", "\t=1", "007", "1e5", "1-2", "mar-1", "sept2", "true"})
    void nameStaysTextInASpreadsheet(String name) {
        assertThat(StatementCsv.rows(name, List.of(line(name, 1))).getLast())
                .startsWith("\"'" + name + "\",\"'" + name + "\",");
    }

    @Test
    void ordinaryNamesAndNegativeAmountsAreUnchanged() {
        assertThat(StatementCsv.rows("market-1", List.of(line("a,\"b", -350))).getLast())
                .isEqualTo(
                        "\"market-1\",\"a,\"\"b\",\"node-1\",cpu,usage,0.100000,vCPU-hour,0.0035,-0.000350,0.000000,-0.000350");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--month 2026-13",
                "--month 2026-01 --to 2026-01-02",
                "--from 2026-02-30",
                "--from 01/02/2026",
                "--to 2026-01-02T10:00",
                "--from 2026-01-02 --to 2026-01-02"
            })
    void ambiguousTimeIsRefusedByName(String options) {
        String[] words = options.split(" ", -1);

        assertThatThrownBy(() ->
                        CommandLine.populateCommand(new TimeRange(), words).resolve(Instant.EPOCH))
                .hasMessageContainingAll(words[0], words[1]);
    }
}
