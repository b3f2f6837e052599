// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.ChainClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code chain block}. */
@Command(mixinStandardHelpOptions = true)
final class ShowBlock implements Callable<Integer> {
    private final Session session;

    @Parameters(
            arity = "0..1",
            paramLabel = "BLOCK",
            defaultValue = "latest",
            description = "Block number or hash (default: the latest block).")
    private String block = "latest";

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    ShowBlock(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        JsonNode found = chain.client(session).call("eth_getBlockByNumber", name(), false);
        if (found.isNull()) {
            throw new StateMeshException(
                    ChainErrors.NOT_FOUND, "There is no block '" + block + "'.", "statemesh chain block");
        }
        if (output.format().isDocument()) {
            session.console().result(Documents.text(found, output.format()));
            return 0;
        }
        Facts facts = new Facts(session.console());
        facts.say(
                "Block",
                ChainClient.number(found.get("number")) + " · "
                        + found.get("hash").asText());
        facts.say(
                "Time",
                Instant.ofEpochSecond(ChainClient.number(found.get("timestamp")).longValue())
                        .toString());
        facts.say(
                "Gas",
                ChainClient.number(found.get("gasUsed")) + " of " + ChainClient.number(found.get("gasLimit"))
                        + " · from " + ChainClient.number(found.get("baseFeePerGas")) + " wei");
        facts.say("Transactions", Integer.toString(found.get("transactions").size()));
        found.get("transactions").forEach(hash -> session.console().result("  " + hash.asText()));
        return 0;
    }

    private String name() {
        if (block.matches("\\d+")) {
            return "0x" + new java.math.BigInteger(block).toString(16);
        }
        if (block.matches("0x[0-9a-fA-F]{1,64}") || block.matches("latest|earliest|finalized|safe")) {
            return block;
        }
        throw new StateMeshException(
                ChainErrors.BAD_VALUE,
                "'" + block + "' is not a block number or hash.",
                List.of("accepted: a number, a hash, latest or earliest"),
                List.of());
    }
}
