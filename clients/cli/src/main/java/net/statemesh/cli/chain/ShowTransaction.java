// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code chain tx}. */
@Command(mixinStandardHelpOptions = true)
final class ShowTransaction implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "HASH", description = "Transaction hash: 0x and 64 hexadecimal digits.")
    private String hash = "";

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    ShowTransaction(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (!hash.matches("0x[0-9a-fA-F]{64}")) {
            throw new StateMeshException(
                    ChainErrors.BAD_VALUE,
                    "'" + hash + "' is not a transaction hash.",
                    List.of("accepted: 0x and 64 hexadecimal digits"),
                    List.of("statemesh chain block lists a block's transactions"));
        }
        ChainClient client = chain.client(session);
        JsonNode transaction = client.call("eth_getTransactionByHash", hash);
        if (transaction.isNull()) {
            throw new StateMeshException(
                    ChainErrors.NOT_FOUND, "There is no transaction " + hash + ".", List.of(), List.of());
        }
        JsonNode receipt = client.call("eth_getTransactionReceipt", hash);
        show(session, output.format(), transaction, receipt);
        return 0;
    }

    static void show(Session session, Format format, JsonNode transaction, JsonNode receipt) {
        if (format.isDocument()) {
            ObjectNode document = Json.object();
            document.set("transaction", transaction);
            document.set("receipt", receipt);
            session.console().result(Documents.text(document, format));
        } else {
            print(new Facts(session.console()), transaction, receipt);
        }
    }

    private static void print(Facts facts, JsonNode transaction, JsonNode receipt) {
        facts.say("Transaction", transaction.get("hash").asText());
        facts.say("From", transaction.get("from").asText());
        facts.say(
                "To",
                transaction.hasNonNull("to")
                        ? transaction.get("to").asText()
                        : "a new contract"
                                + (receipt.hasNonNull("contractAddress")
                                        ? " at "
                                                + receipt.get("contractAddress").asText()
                                        : ""));
        facts.say("Value", Amounts.text(ChainClient.number(transaction.get("value"))));
        if (receipt.isNull()) {
            facts.say("State", "pending");
            return;
        }
        boolean isSuccess = receipt.get("status").asText().equals("0x1");
        facts.say(
                "State",
                (isSuccess ? "done" : "failed") + " in block " + ChainClient.number(receipt.get("blockNumber")));
        facts.say(
                "Paid",
                Amounts.text(ChainClient.number(receipt.get("gasUsed"))
                                .multiply(ChainClient.number(receipt.get("effectiveGasPrice"))))
                        + " for " + ChainClient.number(receipt.get("gasUsed")) + " gas");
    }
}
