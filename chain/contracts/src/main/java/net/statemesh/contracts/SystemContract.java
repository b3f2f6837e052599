// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * A contract that is there from genesis on.
 *
 * @param address the ASCII of its name
 * @param runtimeCode the account's code; there is no constructor
 * @param abi a JSON array, as wallets and tools read it
 */
public record SystemContract(Address address, Bytes runtimeCode, String abi) {
    /** The name of the contract's error with which the output of a failed call begins. */
    public Optional<String> errorIn(Bytes output) {
        return error(output).map(error -> error.path("name").asText());
    }

    /** That error with its arguments, for people: {@code BalanceTooLow: balance 3, least 5}. For output that the contract itself has made. */
    public Optional<String> explain(Bytes output) {
        return error(output).map(error -> {
            ReturnedWords values = ReturnedWords.ofError(output);
            StringJoiner text = new StringJoiner(", ", error.path("name").asText() + ": ", "")
                    .setEmptyValue(error.path("name").asText());
            JsonNode inputs = error.path("inputs");
            for (int i = 0; i < inputs.size(); i++) {
                String value = switch (inputs.get(i).path("type").asText()) {
                    case "string" -> values.text(i);
                    case "address" -> Address.of(values.word(i)).toString();
                    default -> values.word(i).toBigInteger().toString();
                };
                text.add(inputs.get(i).path("name").asText() + " " + value);
            }
            return text.toString();
        });
    }

    private Optional<JsonNode> error(Bytes output) {
        try {
            return JsonMapper.builder()
                    .build()
                    .readTree(abi)
                    .valueStream()
                    .filter(entry -> entry.path("type").asText().equals("error"))
                    .filter(error ->
                            output.toString().startsWith(selector(error).toString()))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException("the ABI is no JSON", e);
        }
    }

    private static Bytes selector(JsonNode entry) {
        return new CallData(entry.path("name").asText() + "("
                        + String.join(",", entry.path("inputs").findValuesAsText("type")) + ")")
                .toBytes();
    }

    /** Reads what the compiler has made of it: a resource of this room, and so a constant. */
    static SystemContract named(String name) {
        String resource = name + ".json";
        try (InputStream file =
                Objects.requireNonNull(SystemContract.class.getResourceAsStream(resource), resource + " is missing")) {
            JsonNode artifact = JsonMapper.builder().build().readTree(file);
            return new SystemContract(
                    Address.of(Word.ofBytes(name.getBytes(StandardCharsets.US_ASCII))),
                    Bytes.ofHex(artifact.get("runtime").textValue()),
                    artifact.get("abi").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(resource + " of this build cannot be read", e);
        }
    }
}
