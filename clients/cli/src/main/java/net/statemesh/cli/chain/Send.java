// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code chain send} submits a transfer or contract call, and waits until it is final. */
@Command(mixinStandardHelpOptions = true)
final class Send implements Callable<Integer> {

    private final Session session;

    @Parameters(index = "0", paramLabel = "ADDRESS", description = "Address of the recipient.")
    private String to = "";

    @Parameters(
            index = "1",
            paramLabel = "AMOUNT",
            description = "Amount in MESH, such as 1.5, or with a unit, such as 20gwei or 7wei.")
    private String amount = "";

    @Option(
            names = "--input",
            paramLabel = "HEX",
            defaultValue = "0x",
            description = "Call data for a contract, in hexadecimal.")
    private String input = "0x";

    @Mixin
    private final AccountKey key = new AccountKey();

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    Send(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        BigInteger wei = Amounts.parse(amount);
        Address recipient = ShowAccount.parse(to);
        if (!input.matches("0x([0-9a-fA-F]{2})*")) {
            throw ChainErrors.badValue("--input", input, "0x and an even number of hexadecimal digits");
        }
        SigningKey signer = key.read(session);
        ChainClient client = chain.client(session);
        String hash = new Sender(session, client, signer).submit(recipient, wei, Bytes.ofHex(input), 0);
        return finish(client, hash);
    }

    private int finish(ChainClient client, String hash) {
        JsonNode receipt = client.awaitReceipt(hash);
        JsonNode transaction = client.call("eth_getTransactionByHash", hash);
        ShowTransaction.show(session, output.format(), transaction, receipt);
        return receipt.get("status").asText().equals("0x1") ? 0 : 1;
    }
}
