// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;
import net.statemesh.payments.PaymentErrors;

/** Strict JSON for records with addresses and hashes. Every field is required, and unknown fields are errors. */
public final class Json {
    private static final int MAX_FILE_BYTES = 64 << 20;
    private static final ObjectMapper MAPPER = net.statemesh.machine.Json.strict()
            .rebuild()
            .addModule(text(Address.class, Hex::address, Address::toString))
            .addModule(text(Word.class, Hex::word, Word::toString))
            .addModule(text(Bytes.class, Bytes::ofHex, Bytes::toString))
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** Parses a document; {@code subject} names it at the start of an error. */
    public static <T> T parse(String subject, String json, Class<T> type) {
        return parse(subject, json.getBytes(StandardCharsets.UTF_8), type);
    }

    private static <T> T parse(String subject, byte[] json, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(json, type)).orElseThrow(() -> invalid(subject, "it is null"));
        } catch (JsonMappingException e) {
            String field = e.getPath().stream()
                    .map(step -> Objects.requireNonNullElse(step.getFieldName(), "" + step.getIndex()))
                    .collect(Collectors.joining("."));
            throw invalid(subject, (field.isEmpty() ? "" : field + ": ") + reason(e));
        } catch (IOException e) {
            throw invalid(subject, syntax(e));
        }
    }

    public static <T> T read(Path file, Class<T> type) {
        try (InputStream in = Files.newInputStream(file)) {
            return parse("The file '" + file + "'", in.readNBytes(MAX_FILE_BYTES), type);
        } catch (IOException e) {
            throw new StateMeshException(
                    PaymentErrors.INVALID,
                    "The file '" + file + "' cannot be read.",
                    List.of(e.toString()),
                    List.of(),
                    e);
        }
    }

    /** Replaces a file durably. Everyone can read it. */
    public static void write(Path file, Object value) {
        try {
            AtomicFile.write(
                    file.toAbsolutePath(),
                    (tree(value).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8),
                    AtomicFile.READABLE_BY_ALL);
        } catch (IOException e) {
            throw new StateMeshException(
                    PaymentErrors.INVALID,
                    "The file '" + file + "' cannot be written.",
                    List.of(e.toString()),
                    List.of(),
                    e);
        }
    }

    private static String reason(JsonMappingException e) {
        if (e instanceof UnrecognizedPropertyException unknown) {
            return "the accepted fields are " + unknown.getKnownPropertyIds();
        }
        return switch (e.getCause()) {
            case IllegalArgumentException cause -> String.valueOf(cause.getMessage());
            case IOException cause -> syntax(cause);
            case null, default -> "the value is missing or has the wrong type";
        };
    }

    /**
     * The parser's message is left out, because it quotes the text, which may be a key file that was passed by mistake.
     */
    private static String syntax(IOException e) {
        return "the JSON is malformed or repeats a field"
                + (e instanceof JsonProcessingException json && json.getLocation() != null
                        ? " in line " + json.getLocation().getLineNr()
                        : "");
    }

    private static StateMeshException invalid(String subject, String reason) {
        return PaymentErrors.error(PaymentErrors.INVALID, subject + " is invalid: " + reason + ".");
    }

    private static <T> SimpleModule text(Class<T> type, Function<String, T> reader, Function<T, String> writer) {
        return new SimpleModule(type.getName())
                .addSerializer(type, new JsonSerializer<T>() {
                    @Override
                    public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                        out.writeString(writer.apply(value));
                    }
                })
                .addDeserializer(type, new JsonDeserializer<T>() {
                    @Override
                    public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                        return reader.apply(in.getText());
                    }
                });
    }
}
