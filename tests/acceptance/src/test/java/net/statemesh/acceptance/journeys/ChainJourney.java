// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** A user deploys and calls a contract with Foundry's cast. Final transactions stay, and the chain keeps accepting new ones. */
final class ChainJourney extends Journey {
    /** The creation code of a contract that adds one to storage slot 0 on every call. */
    private static final String COUNTER = "0x685f546001015f5500005f5260096017f3";

    private Wallet wallet;
    private JsonNode creation;
    private long calls;

    ChainJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws IOException, InterruptedException {
        wallet = Wallet.create(customer);
        setup.fund("chain", "send", wallet.address(), "10");
        assertThat(wallet.cast(setup.rpc(), "balance", "--ether", wallet.address()))
                .matches("10\\.0*");
        creation = wallet.send(setup.rpc(), "--create", COUNTER);
    }

    @Override
    void verify() throws IOException, InterruptedException {
        String contract = creation.path("contractAddress").asText();
        eventually(() -> assertThat(wallet.cast(
                        setup.rpc(),
                        "receipt",
                        "--async",
                        creation.path("transactionHash").asText(),
                        "blockHash"))
                .isEqualTo(creation.path("blockHash").asText()));

        assertThat(wallet.send(setup.rpc(), contract).path("status").asText()).isEqualTo("0x1");
        calls++;

        assertThat(Long.decode(wallet.cast(setup.rpc(), "storage", contract, "0")))
                .isEqualTo(calls);
    }
}
