// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTreeTest {
    /** The second column is what kubectl 1.32 makes of the first. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "True | true",
                "on | true",
                "Off | false",
                "yes | true",
                "~ | null",
                "Null | null",
                "010 | 8",
                "0o10 | 8",
                "0777 | 511",
                "0x2 | 2",
                "-0x10 | -16",
                "0b11 | 3",
                "1_0 | 10",
                "+5 | 5",
                "1_000.5 | 1000.5",
                "1e3 | 1000",
                "4.0 | 4",
                ".5 | 0.5",
                "9223372036854775807 | 9223372036854775807",
                "12:30 | \"12:30\"",
                "2001-12-14 | \"2001-12-14\"",
                "0.1.2 | \"0.1.2\"",
                "100m | \"100m\"",
                "_1 | \"_1\"",
                "\"010\" | \"010\"",
                "'on' | \"on\"",
                "!!str 5 | \"5\""
            })
    void valuesAreReadAsKubectlReadsThem(String typed, String json) throws IOException {
        assertThat(read("a: " + typed).get("a")).isEqualTo(read("a: " + json).get("a"));
        assertThat(read("a: " + typed).get("a").toString())
                .isEqualTo(new ObjectMapper().readTree(json).toString());
    }

    @Test
    void mergedKeysAreThoseOfTheOtherObject() {
        assertThat(read("base: &base {cpu: 1, memory: 64Mi}\nbig: {<<: *base, memory: 1Gi}\n")
                        .get("big"))
                .hasToString("{\"cpu\":1,\"memory\":\"1Gi\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "on",
                "y",
                "N",
                "~",
                "010",
                "08",
                "0o7",
                "1_0",
                "12:30",
                "null",
                "1e3",
                "",
                " a",
                "a: b",
                "2001-12-14"
            })
    void textsThatLookLikeSomethingElseAreQuoted(String text) {
        JsonNode document = new ObjectMapper().createObjectNode().put("value", text);
        String yaml = YamlText.of(document);
        assertThat(yaml).matches("value: ['\"].*['\"]");
        assertThat(read(yaml)).isEqualTo(document);
    }

    private static JsonNode read(String yaml) {
        return YamlTree.parse(yaml, "test").getFirst().value();
    }
}
