// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.node.ValidatorNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkDescriptionTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Address SOMEBODY = SigningKey.of(Word.of(1)).address();

    @TempDir
    Path folder;

    /** Nodes tell each other the first block's hash when they connect. */
    @Test
    void everyRuleIsPartOfTheFirstBlock() throws Exception {
        String usual = NetworkFile.toJson(DevNetwork.of("test", 1_800_000_000, List.of(SOMEBODY), List.of(SOMEBODY)));
        List<String> rules = new ArrayList<>();
        JSON.readTree(usual).get("rules").fieldNames().forEachRemaining(rules::add);
        assertThat(rules).contains("epochMillis", "rewardPerSecond");
        List<Word> chains = new ArrayList<>(List.of(firstBlock(usual)));
        for (String rule : rules) {
            ObjectNode changed = (ObjectNode) JSON.readTree(usual);
            ObjectNode inside = (ObjectNode) changed.get("rules");
            long value = Long.parseLong(inside.get(rule).asText()) + 1;
            if (inside.get(rule).isTextual()) {
                inside.put(rule, Long.toString(value));
            } else {
                inside.put(rule, value);
            }
            chains.add(firstBlock(changed.toString()));
        }
        chains.add(firstBlock(usual.replace("\"test\"", "\"other\"")));
        chains.add(firstBlock(usual.replace("\"rewardPerSlot\" : \"1", "\"rewardPerSlot\" : \"2")));
        chains.add(firstBlock(usual.replace("\"slotSeconds\" : 5", "\"slotSeconds\" : 6")));
        assertThat(chains).doesNotHaveDuplicates();
        assertThat(firstBlock(usual)).isEqualTo(chains.getFirst());
    }

    /** Files and hashes were written by those versions. Other bytes in a contract of genesis would lock every node out of its own store. */
    @ParameterizedTest
    @CsvSource({
        "network-1.json, 0x571074b55403b28e3072b41b4b74b97362234ec7488de3145e62a9ad5a39f5eb",
        "network-2.json, 0x06f825cc8ed124a8edbdc4e4b27c71d5e7bae719475fcdad7593c132e6e43b89"
    })
    void fileOfEveryVersionBeginsTheChainThatItAlwaysHas(String file, String hash) throws Exception {
        assertThat(firstBlock(Files.readString(
                        Path.of(NetworkDescriptionTest.class.getResource(file).toURI()))))
                .hasToString(hash);
    }

    @ParameterizedTest
    @CsvSource({
        "0xca11bde05977b3631167028862be2a173976ca11, 0x600, pairs of hexadecimal digits",
        "0x000000000000000000000000005374616b696e67, 0x6000, is reserved"
    })
    void unusableCodeIsRefused(String address, String code, String problem) throws Exception {
        ObjectNode fields = (ObjectNode)
                JSON.readTree(NetworkFile.toJson(DevNetwork.of("test", 1, List.of(SOMEBODY), List.of(SOMEBODY))));
        fields.putObject("code").put(address, code);
        Path file = Files.writeString(folder.resolve("network.json"), fields.toString());

        assertThatExceptionOfType(StateMeshException.class)
                .isThrownBy(() -> NetworkFile.readChecked(file))
                .satisfies(refusal -> assertThat(refusal.evidence().getFirst()).contains("/code/" + address, problem));
    }

    private Word firstBlock(String description) throws Exception {
        Path file = Files.writeString(folder.resolve("network.json"), description);
        Network network = NetworkFile.read(file).network();
        return Ledger.open(new InMemoryStore(), ValidatorNode.engine(network), network.genesis())
                .head()
                .hash();
    }
}
