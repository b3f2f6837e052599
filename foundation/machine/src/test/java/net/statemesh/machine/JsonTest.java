// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES;
import static com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static final String UNKNOWN = "{\"name\":\"a\",\"other\":1}";
    private static final String REPEATED = "{\"other\":1,\"other\":2}";
    private static final String TRAILING = "{\"name\":\"a\"} 1";
    private static final String QUOTED = "{'name':'a'}";

    record Named(String name) {}

    @Test
    void eachMapperHasItsOwnStrictness() {
        assertThat(accepted(Json.standard().reader())).containsExactly(TRAILING);
        assertThat(accepted(Json.tolerant().reader())).containsExactly(UNKNOWN, REPEATED, TRAILING);
        assertThat(accepted(Json.configuration().reader())).isEmpty();
        assertThat(accepted(Json.strict().reader())).isEmpty();
        assertThat(accepted(Json.configuration().reader().without(FAIL_ON_UNKNOWN_PROPERTIES)))
                .containsExactly(UNKNOWN, REPEATED);
    }

    @Test
    void aCopyInheritsTheSettingsAndLeavesTheOriginalUnchanged() {
        ObjectMapper copy = Json.strict()
                .rebuild()
                .disable(FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                .addModule(Json.pathsAsText())
                .build();

        assertThat(accepted(copy.reader())).containsExactly(UNKNOWN, QUOTED);
        assertThat(Json.indented(copy, Path.of("a"))).isEqualTo("\"a\"");
        assertThat(accepted(Json.strict().reader())).isEmpty();
        assertThat(Json.indented(Json.strict(), Path.of("a"))).startsWith("\"file:");
    }

    @Test
    void aReaderAppliesItsSettingsToATypeThatTheMapperHasCached() throws IOException {
        assertThat(Json.standard().readValue("{}", Named.class).name()).isNull();

        assertThatThrownBy(() ->
                        Json.standard().reader(FAIL_ON_NULL_CREATOR_PROPERTIES).readValue("{}", Named.class))
                .isInstanceOf(JacksonException.class);
    }

    @Test
    void emptyAndInvalidDocumentsAreMissingNodes() {
        for (String json : List.of("", "{", "text")) {
            assertThat(Json.treeOrMissing(json).isMissingNode()).isTrue();
            assertThat(Json.treeOrMissing(json.getBytes(UTF_8)).isMissingNode()).isTrue();
        }
        assertThatThrownBy(() -> Json.read(Json.standard(), new byte[0], Named.class))
                .isInstanceOf(UncheckedIOException.class);
    }

    private static List<String> accepted(ObjectReader reader) {
        return Stream.of(UNKNOWN, REPEATED, TRAILING, QUOTED)
                .filter(json -> {
                    try {
                        return reader.readValue(json, Named.class) != null;
                    } catch (IOException _) {
                        return false;
                    }
                })
                .toList();
    }
}
