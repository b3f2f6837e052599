// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.validator.ImportedChain;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Requests and answers of ethereum/execution-apis on its own chain, and the schemas of all answers. */
@Tag("conformance")
class ExecutionApisTest {
    private static final Path FOLDER = Path.of(System.getProperty("statemesh.vectors"), "chain", "execution-apis");
    private static final ObjectMapper JSON = new ObjectMapper();
    /** This chain takes no blobs. */
    private static final String BLOBS = "send-blob-tx.io";

    private final Map<String, Schema> schemas = new HashMap<>();

    @TestFactory
    Stream<DynamicTest> answersAreThoseOfEthereum() throws Exception {
        Path suite = FOLDER.resolve("cancun");
        ImportedChain chain = ImportedChain.of(suite, new InMemoryStore());
        Dispatcher dispatcher = new Dispatcher(chain, chain.chainId(), "test", method -> true);
        readSchemas();
        List<Path> files;
        try (Stream<Path> all = Files.walk(suite.resolve("tests"))) {
            files = all.filter(file -> file.toString().endsWith(".io") && !file.endsWith(BLOBS))
                    // those that send change what others ask about
                    .sorted(Comparator.comparing((Path file) -> file.toString().contains("eth_send"))
                            .thenComparing(Path::toString))
                    .toList();
        }
        return files.stream()
                .map(file -> DynamicTest.dynamicTest(
                        suite.resolve("tests").relativize(file).toString(), () -> check(dispatcher, file)));
    }

    private void readSchemas() throws Exception {
        SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
        for (JsonNode method :
                JSON.readTree(FOLDER.resolve("openrpc.json").toFile()).get("methods")) {
            schemas.put(
                    method.get("name").asText(),
                    registry.getSchema(method.get("result").get("schema").toString()));
        }
    }

    private void check(Dispatcher dispatcher, Path file) throws Exception {
        boolean isFormOnly = false;
        JsonNode request = null;
        for (String line : Files.readAllLines(file)) {
            isFormOnly |= line.contains("speconly");
            if (line.startsWith(">> ")) {
                request = JSON.readTree(line.substring(3));
            } else if (line.startsWith("<< ")) {
                JsonNode expected = JSON.readTree(line.substring(3));
                JsonNode found =
                        JSON.readTree(dispatcher.answer(request.toString().getBytes(StandardCharsets.UTF_8)));
                compare(request.get("method").asText(), found, expected, isFormOnly);
            }
        }
        assertThat(request).isNotNull();
    }

    private void compare(String method, JsonNode found, JsonNode expected, boolean isFormOnly) {
        if (expected.has("error")) {
            assertThat(found.path("error").path("code"))
                    .isEqualTo(expected.get("error").get("code"));
            if (expected.get("error").has("data")) {
                assertThat(found.get("error").get("data"))
                        .isEqualTo(expected.get("error").get("data"));
            }
            return;
        }
        assertThat(found.path("error").isMissingNode()).as("%s", found).isTrue();
        if (!isFormOnly) {
            assertContains("", found.get("result"), expected.get("result"));
        }
        Schema schema = schemas.get(method);
        if (schema != null) {
            assertThat(schema.validate(found.get("result").toString(), InputFormat.JSON))
                    .isEmpty();
        }
    }

    /** Fields have been added since the answers were written; none has gone. */
    private static void assertContains(String place, JsonNode found, JsonNode expected) {
        if (expected.isObject()) {
            expected.properties().forEach(field -> {
                assertThat(found.has(field.getKey()))
                        .as("%s.%s in %s", place, field.getKey(), found)
                        .isTrue();
                assertContains(place + "." + field.getKey(), found.get(field.getKey()), field.getValue());
            });
        } else if (expected.isArray()) {
            assertThat(found.size()).as(place).isEqualTo(expected.size());
            for (int i = 0; i < expected.size(); i++) {
                assertContains(place + "[" + i + "]", found.get(i), expected.get(i));
            }
        } else {
            assertThat(found).as(place).isEqualTo(expected);
        }
    }
}
