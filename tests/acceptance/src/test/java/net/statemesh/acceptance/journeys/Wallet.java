// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.acceptance.Shell;
import net.statemesh.anvil.AnvilInstallation;

/** An Ethereum key in a customer's home folder, which the CLI and Foundry's cast both use. */
record Wallet(Customer customer, Path key, String address) {
    private static final String PASSWORD = "a password for a test";

    /** Creates the key with cast, as an encrypted keystore file. */
    static Wallet create(Customer customer) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(customer.actor().home().resolve("keys"));
        Files.writeString(folder.resolve("password"), PASSWORD);
        JsonNode created = customer.actor()
                .shell()
                .with("CAST_PASSWORD", PASSWORD)
                .run(castProgram(), "wallet", "new", folder.toString(), "wallet", "--json")
                .json();
        return new Wallet(
                customer, folder.resolve("wallet"), created.findPath("address").asText());
    }

    /** Runs a {@code statemesh} command that signs with this key. */
    String sign(String... arguments) {
        return customer.actor().ok(withKey(arguments));
    }

    /** Like {@link #sign}, but returns everything that the command has printed. */
    Shell.Result statemesh(String... arguments) {
        return customer.actor().statemesh(withKey(arguments));
    }

    private String[] withKey(String... arguments) {
        return Journey.words(List.of(arguments), "--key=" + key, "--password-file=" + key.resolveSibling("password"));
    }

    /** Sends a transaction with cast, and returns the receipt. */
    JsonNode send(String rpc, String... arguments) throws IOException, InterruptedException {
        List<String> options =
                List.of("send", "--json", "--keystore=" + key, "--password-file=" + key.resolveSibling("password"));
        return Shell.json(cast(rpc, Journey.words(options, arguments)));
    }

    /** Returns an account's balance of an ERC-20 token, as cast reads it from the chain. */
    long tokens(String rpc, String token, String account) throws IOException, InterruptedException {
        return Long.decode(cast(rpc, "call", token, "balanceOf(address)", account));
    }

    String cast(String rpc, String... arguments) throws IOException, InterruptedException {
        return customer.actor()
                .shell()
                .with("ETH_RPC_URL", rpc)
                .run(Journey.words(List.of(castProgram()), arguments))
                .succeeded()
                .strip();
    }

    private static String castProgram() throws IOException, InterruptedException {
        return AnvilInstallation.cast(Journey.ROOT.resolve(".build")).toString();
    }
}
