// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.PlanText;
import net.statemesh.images.ImageErrors;
import net.statemesh.machine.Json;

/**
 * One instruction, before its variables are expanded.
 *
 * @param line where it begins, counted from 1
 * @param keyword in upper case
 * @param flags those that precede the arguments, such as {@code --from=build}
 */
public record Instruction(int line, String keyword, List<Flag> flags, String arguments, List<HereDocument> documents) {
    private static final int MAX_SHOWN_CHARS = 200;
    private static final ObjectReader JSON = Json.standard().reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    public record Flag(String name, String value) {}

    /** The lines after {@code <<NAME}. Their variables are expanded unless the name was quoted. */
    public record HereDocument(String name, String content, boolean expands) {}

    public List<String> flagValues(String name) {
        return flags.stream()
                .filter(flag -> flag.name().equals(name))
                .map(Flag::value)
                .toList();
    }

    public Optional<String> flag(String name) {
        return flagValues(name).stream().findFirst();
    }

    /** The arguments, if they are a JSON array of strings. */
    public Optional<List<String>> execForm() {
        if (!arguments.startsWith("[")) {
            return Optional.empty();
        }
        try {
            JsonNode array = JSON.readTree(arguments);
            return array.valueStream().allMatch(JsonNode::isTextual)
                    ? Optional.of(array.valueStream().map(JsonNode::textValue).toList())
                    : Optional.empty();
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    /** An error whose sentence is "Line N of the Dockerfile" and the problem. */
    public StateMeshException error(String problem, String next) {
        return error(problem, List.of(), next);
    }

    public StateMeshException error(String problem, List<String> evidence, String next) {
        return new StateMeshException(
                ImageErrors.BUILD_FAILED,
                "Line " + line + " of the Dockerfile " + problem + ".",
                Stream.concat(Stream.of(toString()), evidence.stream()).toList(),
                List.of(next));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(keyword);
        flags.forEach(flag -> text.append(" --" + flag.name() + (flag.value().isEmpty() ? "" : "=" + flag.value())));
        text.append(' ').append(arguments);
        return PlanText.printable(
                text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "…" : text.toString());
    }
}
