// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A customer moves dollars in from another chain and out again. cast confirms on both chains that every unit is backed. */
final class BridgeJourney extends Journey {
    private static final long DOLLAR = 1_000_000;

    private Wallet wallet;
    private String foreignRpc;
    private long minted;

    BridgeJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws IOException, InterruptedException {
        wallet = Wallet.create(customer);
        foreignRpc = "http://127.0.0.1:"
                + setup.file("bridge/dev.json").path("rpcPort").asInt();
        // The customer gets gas and 32 test tokens on the other chain, as the manual describes.
        setup.fund("chain", "send", wallet.address(), "1", "--rpc", foreignRpc);
        setup.fund("bridge", "deposit", "32");
        setup.fund("bridge", "withdraw", "32", "--to", wallet.address());

        assertThat(transfer("deposit", 30)).containsPattern("deposit-\\d+ is paid");
        minted = 30;

        assertThat(wallet.statemesh(command("deposit", 50_000, "--billing")).err())
                .as("a refused amount, which must not become the limit")
                .contains("Nothing was sent");
        transfer("deposit", 2, "--billing");
        JsonNode balance = json(owner(), "wallet", "balance", wallet.address());
        assertThat(balance.path("chainBalanceMicros").asLong()).isEqualTo(2 * DOLLAR);
        assertThat(balance.path("hourlyLimitMicros").asLong()).isEqualTo(2 * DOLLAR / (7 * 24));
        assertThat(setup.admin().statemesh("bridge", "withdraw", "5000").err()).contains("the vault backs only");
    }

    /** Each check also withdraws a dollar, so the attesters and the relayer must work again after each fault. */
    @Override
    void verify() throws IOException, InterruptedException {
        eventually(() -> assertThat(setup.admin().ok("bridge", "status")).contains("6 of 6 healthy"));
        assertThat(transfer("withdraw", 1)).containsPattern("withdrawal-\\d+ is paid");
        minted--;

        JsonNode route = setup.file("bridge/route.json");
        String foreignToken = route.at("/foreign/token").asText();
        assertThat(wallet.tokens(setup.rpc(), route.at("/home/token").asText(), wallet.address()))
                .isEqualTo(minted * DOLLAR);
        assertThat(wallet.tokens(foreignRpc, foreignToken, wallet.address())).isEqualTo((30 - minted) * DOLLAR);
        assertThat(wallet.tokens(
                        foreignRpc, foreignToken, route.at("/foreign/gateway").asText()))
                .isEqualTo(json(setup.admin(), "bridge", "status")
                        .path("mintedMicros")
                        .asLong());
        assertThat(wallet.cast(setup.rpc(), "balance", wallet.address()))
                .as("the customer's MESH")
                .isEqualTo("0");
    }

    private String transfer(String direction, int dollars, String... options) {
        return wallet.sign(command(direction, dollars, options));
    }

    /** A deposit reaches the zone's chain with the customer's login alone, and a withdrawal through a named node. */
    private String[] command(String direction, int dollars, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "bridge",
                direction,
                Integer.toString(dollars),
                "--route=" + setup.zone().folder().resolve("bridge/route.json"),
                "--foreign-rpc=" + foreignRpc));
        words.addAll(List.of(options));
        if (direction.equals("withdraw")) {
            words.add("--rpc=" + setup.rpc());
        }
        return words.toArray(String[]::new);
    }
}
