// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.cli.yaml.YamlTree;
import org.junit.jupiter.api.Test;

class WrongValuesTest {
    private static final long SEED = 1;
    private static final int TRIES_A_PLACE = 3;
    private static final String GOOD = """
            include: [{path: other.yaml, env_file: vars}]
            services:
              web:
                extends: {file: other.yaml, service: base}
                build: {context: ., args: [A=b]}
                command: a b
                environment: [A=b]
                env_file: [{path: vars}]
                user: "1"
                ports: ["80:80", {target: 81, protocol: udp}]
                expose: [82]
                volumes: ["data:/data", {type: bind, source: vars, target: /vars}]
                tmpfs: /run/tmp
                secrets: [{source: key, mode: 0440, uid: "1"}]
                networks: {back: {aliases: [www]}}
                links: ["base:other"]
                depends_on: {base: {condition: service_started}}
                healthcheck: {test: [CMD, a], interval: 1s, retries: 1}
                deploy: {replicas: 1, resources: {limits: {cpus: 1, memory: 1g}}}
            volumes: {data: {x-statemesh: {size: 1g}}}
            networks: {back: {internal: true}}
            secrets: {key: {file: vars}}
            """;
    private static final List<String> WRONG = List.of(
            "null",
            "''",
            "[]",
            "{}",
            "[null]",
            "[[a]]",
            "{a: {b: c}}",
            "-1",
            "0",
            "99999999999999999999",
            "1e99",
            "\"a\\0\\n\"",
            "'::'",
            "'/'",
            "_");

    /** Whatever stands in the place of any value gives a stack or a finding with its file, and no exception. */
    @Test
    void noValueInAnyPlaceEndsInAnException() {
        assertThat(folder(GOOD).stops()).isEmpty();
        JsonNode good = YamlTree.parse(GOOD, "good").getFirst().value();
        Random random = new Random(SEED);
        int refused = 0;
        for (JsonPointer place : places(good, JsonPointer.empty()).toList()) {
            for (int i = 0; i < TRIES_A_PLACE; i++) {
                String wrong = WRONG.get(random.nextInt(WRONG.size()));
                JsonNode copy = good.deepCopy();
                if (copy.at(place.head()) instanceof ArrayNode list) {
                    list.set(place.last().getMatchingIndex(), "HERE");
                } else {
                    copy.withObject(place.head()).put(place.last().getMatchingProperty(), "HERE");
                }
                List<String> stops =
                        folder(copy.toString().replace("\"HERE\"", wrong)).stops();
                assertThat(stops)
                        .as("%s: %s", place, wrong)
                        .allMatch(stop -> stop.matches("(?s)(compose|other)\\.yaml:.* → .+"));
                refused += stops.isEmpty() ? 0 : 1;
            }
        }
        assertThat(refused).isGreaterThan(100);
    }

    private static Stream<JsonPointer> places(JsonNode node, JsonPointer at) {
        Stream<JsonPointer> children = node.isArray()
                ? IntStream.range(0, node.size()).mapToObj(at::appendIndex)
                : node.propertyStream().map(field -> at.appendProperty(field.getKey()));
        return children.flatMap(child -> Stream.concat(Stream.of(child), places(node.at(child.last()), child)));
    }

    private static ProjectFolder folder(String compose) {
        return ProjectFolder.of(compose)
                .file("other.yaml", "services: {base: {image: base}}")
                .file("Dockerfile", "")
                .file("vars", "B=c");
    }
}
