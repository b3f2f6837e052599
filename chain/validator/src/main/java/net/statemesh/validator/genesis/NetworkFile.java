// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.SystemContract;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.RefusedGenesisException;
import net.statemesh.machine.Json;
import net.statemesh.validator.ValidatorErrors;
import net.statemesh.validator.core.Protocol;

/**
 * Reads and writes a {@link NetworkDescription} as JSON. Amounts are decimal strings of wei, because JSON numbers lack
 * the precision.
 */
public final class NetworkFile {
    private static final ObjectMapper JSON = Json.standard()
            .rebuild()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .addModule(new SimpleModule()
                    .addSerializer(Address.class, ToStringSerializer.instance)
                    .addDeserializer(Address.class, new AddressText())
                    .addKeySerializer(Address.class, new AddressName())
                    .addKeyDeserializer(Address.class, new AddressKey())
                    .addSerializer(Bytes.class, ToStringSerializer.instance)
                    .addDeserializer(Bytes.class, new CodeText())
                    .addSerializer(Word.class, new WeiText())
                    .addDeserializer(Word.class, new Wei()))
            .build();

    private static final Map<Address, Part> PARTS = Stream.of(
                    new Part("staking or founders", SystemContracts.STAKING),
                    new Part("faucet", SystemContracts.FAUCET),
                    new Part("towers", SystemContracts.TIME_TOWERS))
            .collect(Collectors.toUnmodifiableMap(part -> part.contract().address(), part -> part));

    /**
     * The bit widths of fields that are narrower in their contract, which would reject a larger value without a reason.
     */
    private static final Map<String, Integer> BITS = Map.ofEntries(
            Map.entry("/staking/maxCommissionBasisPoints", 16),
            Map.entry("/staking/slashBasisPoints", 16),
            Map.entry("/towers/rules/graceSlots", 8),
            Map.entry("/towers/rules/minEpochSlots", 8),
            Map.entry("/towers/rules/livenessBasisPoints", 16),
            Map.entry("/towers/rules/proofsBasisPoints", 16),
            Map.entry("/towers/rules/sentenceEpochs", 8),
            Map.entry("/towers/rules/maxNodes", 16),
            Map.entry("/towers/rules/restSlots", 32),
            Map.entry("/towers/rules/minBalanceWei", 128),
            Map.entry("/towers/rules/maxRewardWei", 128));

    /** The fields of the file that set up a contract. */
    private record Part(String fields, SystemContract contract) {}

    private NetworkFile() {}

    /** Reads the file of an existing chain, without the further checks of {@link #readChecked}. */
    public static NetworkDescription read(Path file) {
        return describe(file, parse(file, JSON.reader()), JSON.reader());
    }

    /** Reads a file from which a store is to be created. It also rejects duplicate fields, fractions, mistyped addresses and rules that cannot work. */
    public static NetworkDescription readChecked(Path file) {
        ObjectReader strict = JSON.reader()
                .with(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
        ObjectNode fields = parse(file, strict);
        List<String> mistakes = EditingMistakes.inAddresses("", fields);
        if (!mistakes.isEmpty()) {
            throw wrong(file, mistakes);
        }
        return checked(file, describe(file, fields, strict));
    }

    public static NetworkAccess readAccess(Path file) {
        ObjectNode fields = parse(file, JSON.reader());
        requireInRange(file, "", fields);
        return access(file, fields, JSON.reader());
    }

    private static NetworkAccess access(Path file, ObjectNode all, ObjectReader reader) {
        ObjectNode fields = all.objectNode();
        fields.set("peers", all.has("peers") ? all.get("peers") : all.arrayNode());
        fields.set("billing", all.get("billing"));
        fields.set("rpc", all.has("rpc") ? all.get("rpc") : all.arrayNode());
        return convert(file, fields, reader, NetworkAccess.class);
    }

    /** Returns the network if its rules can work. */
    public static NetworkDescription checked(Path file, NetworkDescription network) {
        List<String> problems = NetworkChecks.problems(network);
        if (!problems.isEmpty()) {
            throw wrong(file, problems);
        }
        return network;
    }

    private static ObjectNode parse(Path file, ObjectReader reader) {
        try {
            if (reader.readTree(Files.readAllBytes(file)) instanceof ObjectNode fields) {
                return fields;
            }
            throw wrong(file, "it is not a JSON object");
        } catch (JacksonException e) {
            throw wrong(
                    file,
                    (e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ")
                            + (e instanceof MismatchedInputException
                                    ? "more text follows the JSON object"
                                    : e.getOriginalMessage()));
        } catch (IOException e) {
            throw wrong(file, Files.notExists(file) ? "the file does not exist" : e.toString());
        }
    }

    private static NetworkDescription describe(Path file, ObjectNode fields, ObjectReader reader) {
        requireInRange(file, "", fields);
        NetworkAccess _ = access(file, fields, reader);
        fields.remove(NetworkAccess.FIELDS);
        fields.putIfAbsent("towers", fields.nullNode()); // Version 1 had no towers.
        fields.putIfAbsent("protocolVersion", fields.numberNode(Protocol.V1));
        fields.putIfAbsent("recoveries", fields.arrayNode());
        fields.putIfAbsent("code", fields.objectNode());
        int version = fields.path("protocolVersion").asInt();
        if (version < Protocol.V1 || version > Protocol.LATEST) {
            throw wrong(
                    file,
                    "/protocolVersion is " + fields.path("protocolVersion") + "; this release supports 1 to "
                            + Protocol.LATEST);
        }
        return convert(file, fields, reader, NetworkDescription.class);
    }

    private static <T> T convert(Path file, ObjectNode fields, ObjectReader reader, Class<T> type) {
        try {
            return reader.treeToValue(fields, type);
        } catch (JsonMappingException e) {
            throw wrong(file, EditingMistakes.explain(e, fields));
        } catch (JacksonException e) {
            throw wrong(file, e.getOriginalMessage());
        }
    }

    private static void requireInRange(Path file, String pointer, JsonNode value) {
        if (value.isNull() && !pointer.equals("/faucet") && !pointer.equals("/towers")) {
            throw wrong(file, pointer + " is null; only /faucet and /towers may be");
        }
        if (value.isNumber() && value.doubleValue() < 0) {
            throw wrong(file, pointer + " is " + value + "; it must not be negative");
        }
        Integer bits = BITS.get(pointer);
        if (bits != null && value.asText().matches("\\d+") && new BigInteger(value.asText()).bitLength() > bits) {
            throw wrong(file, pointer + " is " + value + "; it has to be below 2^" + bits);
        }
        value.forEachEntry((name, field) -> requireInRange(file, pointer + "/" + name, field));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            requireInRange(file, pointer + "/" + i, value.get(i));
        }
    }

    /** Returns the error for a file whose values a system contract rejects. */
    public static StateMeshException refused(Path file, RefusedGenesisException refusal) {
        Part part = Objects.requireNonNull(PARTS.get(refusal.contract()));
        return wrong(
                file,
                part.fields() + ": " + part.contract().explain(refusal.output()).orElse(refusal.toString()));
    }

    private static StateMeshException wrong(Path file, String problem) {
        return wrong(file, List.of(problem));
    }

    private static StateMeshException wrong(Path file, List<String> problems) {
        return new StateMeshException(
                ValidatorErrors.BAD_NETWORK,
                "The network '" + file + "' cannot be used.",
                problems,
                List.of(
                        "copy the file from a node of the network, because all nodes need the same one",
                        "for a new network, correct the value: docs/chain/founding.md lists all fields"));
    }

    public static String toJson(NetworkDescription network) {
        return toJson(network, NetworkAccess.NONE);
    }

    public static String toJson(NetworkDescription network, NetworkAccess access) {
        ObjectNode fields = JSON.valueToTree(network);
        // Releases that know only protocol version 1 reject these fields.
        if (network.protocolVersion() == Protocol.V1) {
            fields.remove("protocolVersion");
        }
        if (network.code().isEmpty()) {
            fields.remove("code");
        }
        if (network.recoveries().isEmpty()) {
            fields.remove("recoveries");
        }
        if (!access.peers().isEmpty()) {
            fields.set("peers", JSON.valueToTree(access.peers()));
        }
        if (!access.rpc().isEmpty()) {
            fields.set("rpc", JSON.valueToTree(access.rpc()));
        }
        if (access.billing() != null) {
            fields.set("billing", JSON.valueToTree(access.billing()));
        }
        return Json.indented(JSON, fields);
    }

    private static Address address(String text) {
        if (!text.matches("(0x)?\\p{XDigit}{40}")) {
            throw new IllegalArgumentException("'" + text + "' is not accepted; an address has 40 hexadecimal digits");
        }
        return Address.ofHex(text);
    }

    private static final class AddressText extends StdDeserializer<Address> {
        AddressText() {
            super(Address.class);
        }

        @Override
        public Address deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return address(in.getText());
        }
    }

    private static final class AddressName extends StdSerializer<Address> {
        AddressName() {
            super(Address.class);
        }

        @Override
        public void serialize(Address value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeFieldName(value.toString());
        }
    }

    private static final class AddressKey extends KeyDeserializer {
        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            return address(key);
        }
    }

    private static final class WeiText extends StdSerializer<Word> {
        WeiText() {
            super(Word.class);
        }

        @Override
        public void serialize(Word value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(value.toBigInteger().toString());
        }
    }

    private static final class Wei extends StdDeserializer<Word> {
        Wei() {
            super(Word.class);
        }

        @Override
        public Word deserialize(JsonParser in, DeserializationContext context) throws IOException {
            String text = in.getText();
            try {
                return Word.of(new BigInteger(text));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not accepted; an amount is a whole number of wei, from 0 to 2^256 - 1", e);
            }
        }
    }

    private static final class CodeText extends StdDeserializer<Bytes> {
        CodeText() {
            super(Bytes.class);
        }

        @Override
        public Bytes deserialize(JsonParser in, DeserializationContext context) throws IOException {
            String text = in.getText();
            if (text.length() % 2 != 0 || !text.matches("0x\\p{XDigit}+")) {
                throw new IllegalArgumentException("code is 0x followed by pairs of hexadecimal digits");
            }
            return Bytes.ofHex(text);
        }
    }
}
