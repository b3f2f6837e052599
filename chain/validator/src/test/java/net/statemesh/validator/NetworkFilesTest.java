// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkFilesTest {
    private static final List<Address> FOUNDERS = List.of(new Address(0, 0, 7), new Address(0, 0, 8));
    private static final NetworkDescription NETWORK =
            DevNetwork.of("test", 1, FOUNDERS, FOUNDERS).startingAt(Protocol.V2);

    private final Path file;

    NetworkFilesTest(@TempDir Path folder) {
        file = folder.resolve("network.json");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "targetGasPerSecond | 0 | /rules/targetGasPerSecond is 0; it must be from 1000",
                "blockGasLimit | 20000 | /rules/blockGasLimit is 20000",
                "epochMillis | 0 | /rules/epochMillis is 0",
                "epochMillis | 4000.5 | /rules/epochMillis: 4000.5 is not a whole number",
                "epochMillis | 4000, \"epochMillis\": 5000 | Duplicate field",
                "minBaseFee | null | /rules/minBaseFee is null",
                "startSeconds | 1800000000000 | /startSeconds is 1800000000000",
                "signer | \"0x12z\" | /founders/0/signer: ",
                "owner | \"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAe0\" | /founders/0/owner has a wrong EIP-55 checksum",
                "balances | {\"0000000000000000000000000000000000000007\": \"1\", | 0007 is listed twice",
                "balances | {\"0x7\": \"1\", | an address has 40 hexadecimal digits",
                "stakeWei | \"1e18\" | an amount is a whole number of wei",
                "epochMillis | 4000, \"epochs\": 1 | /rules/epochs: the field is unknown; accepted: blockGasLimit, ",
                "faucet | {}, \"other\": { | /faucet/balance: the field is missing",
                "protocolVersion | 2, \"peers\": [\"host:5050\"] | it must be ID@HOST:PORT",
                "protocolVersion | 2, \"billing\": {} | /billing/stablecoin: the field is missing",
                "maxValidators | 1 | the number of /founders is 2",
                "protocolVersion | 4 | /protocolVersion is 4; this release supports 1 to 3"
            })
    void unusableValueIsNamed(String field, String value, String words) throws IOException {
        Files.writeString(
                file, NetworkFile.toJson(NETWORK).replaceFirst("(\"" + field + "\" : )[^,\\n]+", "$1" + value));

        assertThatExceptionOfType(StateMeshException.class)
                .isThrownBy(() -> NetworkFile.readChecked(file))
                .satisfies(refusal -> assertThat(refusal.evidence().getFirst()).contains(words));
    }

    @Test
    void addressFromAWalletIsAccepted() throws IOException {
        String address = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
        Files.writeString(
                file, NetworkFile.toJson(NETWORK).replace(FOUNDERS.getFirst().toString(), address));

        assertThat(NetworkFile.readChecked(file).balances()).containsKey(Address.ofHex(address));
    }

    @Test
    void recoveryKeepsTheGenesisAndTheFirstVersionDoesNot() {
        NetworkDescription recovered = NETWORK.with(NetworkFiles.recovery(file, NETWORK, halted(), List.of(2L)));
        NetworkFiles.write(file, recovered);

        assertThat(NetworkFile.readChecked(file)).isEqualTo(recovered);
        assertThat(NetworkFiles.genesisHash(file, recovered))
                .isEqualTo(NetworkFiles.genesisHash(file, NETWORK))
                .isNotEqualTo(NetworkFiles.genesisHash(file, NETWORK.startingAt(Protocol.V1)));
    }

    @Test
    void peersAndBillingTermsAreOptionalAndOutlastARecovery() {
        NetworkAccess access = new NetworkAccess(
                        List.of("a".repeat(64) + "@validator.example:5050"),
                        new NetworkAccess.Billing(FOUNDERS.getFirst(), FOUNDERS.getLast(), 60, 1))
                .withRpc(List.of("https://rpc.example"));
        NetworkFiles.write(file, NETWORK);
        assertThat(file).content().doesNotContain("peers", "billing", "rpc");
        assertThat(NetworkFile.readAccess(file)).isEqualTo(NetworkAccess.NONE);

        NetworkFiles.write(file, NETWORK, access);
        assertThat(NetworkFile.readChecked(file)).isEqualTo(NETWORK);

        NetworkFiles.write(file, NETWORK.with(NetworkFiles.recovery(file, NETWORK, halted(), List.of(2L))));
        assertThat(NetworkFile.readAccess(file)).isEqualTo(access);
    }

    @Test
    void mistakesAroundThePeersAreNamed() throws IOException {
        String json = NetworkFile.toJson(NETWORK);
        for (var mistake : Map.of(
                        json + json, "more text follows",
                        "{\"peer\": []," + json.substring(1), "peers, protocolVersion",
                        "{\"peers\": [\"" + "a".repeat(64) + "@0.0.0.0:5050\"]," + json.substring(1),
                                "wildcard address")
                .entrySet()) {
            Files.writeString(file, mistake.getKey());
            assertThatThrownBy(() -> NetworkFile.readChecked(file))
                    .isInstanceOfSatisfying(
                            StateMeshException.class,
                            e -> assertThat(e.evidence())
                                    .singleElement()
                                    .asString()
                                    .contains(mistake.getValue()));
        }
    }

    @Test
    void recoveryNeedsAHaltOfThisChainAndSomeOfItsValidators() {
        assertRefused(halted().put("halted", false), List.of(2L), "does not report a halt");
        assertRefused(halted().put("behind", true), List.of(2L), "longer chain");
        assertRefused(halted().put("genesis", "0x00"), List.of(2L), "another chain");
        assertRefused(halted(), List.of(3L), "of the validators [1, 2]");
        assertRefused(halted(), List.of(1L, 2L), "but not all");
    }

    private void assertRefused(JsonNode status, List<Long> removed, String words) {
        assertThatExceptionOfType(StateMeshException.class)
                .isThrownBy(() -> NetworkFiles.recovery(file, NETWORK, status, removed))
                .satisfies(refusal -> assertThat(refusal.evidence().getFirst()).contains(words));
    }

    private ObjectNode halted() {
        return new ObjectMapper()
                .valueToTree(Map.of(
                        "genesis",
                        NetworkFiles.genesisHash(file, NETWORK).toString(),
                        "halted",
                        true,
                        "block",
                        9,
                        "blockHash",
                        Word.ONE.toString(),
                        "validators",
                        List.of(Map.of("id", 1), Map.of("id", 2))));
    }
}
