// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.AddressChecksum;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code chain account}. */
@Command(mixinStandardHelpOptions = true)
final class ShowAccount implements Callable<Integer> {
    private final Session session;

    @Parameters(
            arity = "0..1",
            paramLabel = "ADDRESS",
            description = "Account address (default: the address of --key).")
    @Nullable
    private String address;

    @Mixin
    private final AccountKey key = new AccountKey();

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    ShowAccount(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        String chosen = address == null ? key.address(session).toString() : checked(address);
        ChainClient client = chain.client(session);
        BigInteger wei = client.number("eth_getBalance", chosen, "latest");
        BigInteger nonce = client.number("eth_getTransactionCount", chosen, "latest");
        int codeBytes = (client.call("eth_getCode", chosen, "latest").asText().length() - 2) / 2;
        if (output.format().isDocument()) {
            ObjectNode document = Json.object();
            document.put("address", chosen).put("balanceWei", wei.toString());
            document.put("nonce", nonce.longValue()).put("codeBytes", codeBytes);
            session.console().result(Documents.text(document, output.format()));
            return 0;
        }
        Facts facts = new Facts(session.console());
        facts.say("Account", chosen);
        facts.say("Balance", Amounts.text(wei));
        facts.say("Sent", nonce + " transactions");
        if (codeBytes > 0) {
            facts.say("Contract", codeBytes + " bytes of code");
        }
        return 0;
    }

    static Address parse(String address) {
        if (AddressChecksum.isWrong(address)) {
            throw new StateMeshException(
                    ChainErrors.BAD_VALUE,
                    "The address '" + address + "' has a wrong checksum, so it is probably mistyped.",
                    List.of(),
                    List.of("copy the address again"));
        }
        return Address.ofHex(checked(address));
    }

    static String checked(String address) {
        if (address.matches("0x[0-9a-fA-F]{40}")) {
            return address;
        }
        throw new StateMeshException(
                ChainErrors.BAD_VALUE,
                "'" + address + "' is not an address.",
                List.of("accepted: 0x and 40 hexadecimal digits"),
                List.of());
    }
}
