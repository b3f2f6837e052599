// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.contracts.AddressChecksum;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.ProductionNetwork;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the founders of a network decide on the command line. */
final class GenesisOptions {
    private static final String VALIDATOR = "OWNER:SIGNER:STAKE";
    private static final String ACCOUNT = "ADDRESS:AMOUNT";
    private static final int MAX_AMOUNT_BITS = 128;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "Name of the network.")
    private String name = "";

    @Option(
            names = "--chain-id",
            required = true,
            paramLabel = "ID",
            description = "A chain ID that no other network uses.")
    private long chainId;

    @Option(
            names = "--governor",
            required = true,
            paramLabel = "ADDRESS",
            description = "Account that may change the staking rules.")
    private String governor = "";

    @Option(
            names = "--validator",
            required = true,
            paramLabel = VALIDATOR,
            description = "A founding validator: two addresses and a stake in MESH. Repeat it for each one.")
    private List<String> validators = new ArrayList<>();

    @Option(
            names = "--account",
            paramLabel = ACCOUNT,
            description =
                    "An initial balance in MESH. Owners and the governor need one to pay for gas. Repeat it for each account.")
    private List<String> accounts = new ArrayList<>();

    @Option(
            names = "--start",
            paramLabel = "TIME",
            description = "Time of the genesis block, such as 2030-01-31T12:00:00Z (default: now).")
    private @Nullable Instant start;

    NetworkDescription network() {
        List<Founder> founders = validators.stream()
                .map(each -> split("--validator", each, VALIDATOR))
                .map(parts -> new Founder(
                        address("--validator", parts.get(0)),
                        address("--validator", parts.get(1)),
                        amount("--validator", parts.get(2))))
                .toList();
        Set<Address> signers = new HashSet<>();
        for (int i = 0; i < founders.size(); i++) {
            if (!signers.add(founders.get(i).signer())) {
                throw invalid("--validator", validators.get(i), "a SIGNER that no other validator has");
            }
        }
        Map<Address, Word> balances = new HashMap<>();
        for (String account : accounts) {
            List<String> parts = split("--account", account, ACCOUNT);
            if (balances.put(address("--account", parts.get(0)), amount("--account", parts.get(1))) != null) {
                throw invalid("--account", account, "each address once");
            }
        }
        if (balances.values().stream().allMatch(Word::isZero)) {
            throw new StateMeshException(
                    ChainClientErrors.BAD_VALUE,
                    "No --account has a balance, so no account could pay for a transaction.",
                    List.of("accepted: at least one " + ACCOUNT + " above 0"),
                    List.of("add --account " + ACCOUNT + " for each owner and for the governor"));
        }
        return ProductionNetwork.of(
                name,
                chainId,
                (start == null ? Instant.now() : start).getEpochSecond(),
                address("--governor", governor),
                founders,
                balances);
    }

    private static List<String> split(String option, String value, String form) {
        List<String> parts = List.of(value.split(":", -1));
        if (parts.size() != form.split(":", -1).length) {
            throw invalid(option, value, form);
        }
        return parts;
    }

    private static Address address(String option, String text) {
        if (!text.matches("0x[0-9a-fA-F]{40}")) {
            throw invalid(option, text, "an address, which is 0x and 40 hexadecimal digits");
        }
        if (AddressChecksum.isWrong(text)) {
            throw invalid(option, text, "an address with a valid EIP-55 checksum; this one is probably mistyped");
        }
        return Address.ofHex(text);
    }

    private static Word amount(String option, String text) {
        BigInteger wei = Amounts.parse(text);
        if (wei.bitLength() > MAX_AMOUNT_BITS) {
            throw invalid(option, text, "an amount below 2^" + MAX_AMOUNT_BITS + " wei");
        }
        return Word.of(wei);
    }

    private static StateMeshException invalid(String option, String value, String accepted) {
        return new StateMeshException(
                ChainClientErrors.BAD_VALUE,
                option + " '" + value + "' is not accepted.",
                List.of("accepted: " + accepted),
                List.of("statemesh chain genesis --help"));
    }
}
