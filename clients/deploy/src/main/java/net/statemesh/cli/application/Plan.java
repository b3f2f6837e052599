// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.application.EnvVariable;

/**
 * The difference that a deploy makes to a spec.
 *
 * @param changes lines for display; empty if nothing changes
 */
public record Plan(Kind kind, List<String> changes) {
    private static final int MAX_LINES = 40;
    private static final int MAX_VALUE_CHARS = 60;
    /** Fields that usually have a default or derived value, and are omitted for a new application. */
    private static final Pattern USUAL =
            Pattern.compile("^(containers\\[[^]]*]\\.(name|ports.*\\.protocol|readinessProbe\\..*)"
                    + "|entrypoints.*\\.(path|pathType)|stopped|terminationGracePeriodSeconds|updateStrategy)$");

    /** The fields in which a node reads {@code $$} as one dollar sign. */
    private static final Pattern EXPANDED = Pattern.compile(
            "(^(initC|c)ontainers\\[[^]]*]|^releaseCommand|^schedules\\[[^]]*]\\.run)\\.(env\\[[^]]*]\\.value|(command|args)\\[\\d+])$");

    private static final Pattern VARIABLE = Pattern.compile("(.*\\.env\\[([^]]*)])\\.value");

    private static final String HIDDEN = "(hidden)";

    public enum Kind {
        CREATED,
        UPDATED,
        UNCHANGED
    }

    /** Compares two specs. {@code before} is empty for a new application. */
    public static Plan between(Optional<JsonNode> before, JsonNode after) {
        Map<String, String> old = new TreeMap<>();
        before.ifPresent(tree -> flatten("", tree, old));
        Map<String, String> wanted = new TreeMap<>();
        flatten("", after, wanted);
        if (before.isEmpty()) {
            wanted.keySet().removeIf(path -> USUAL.matcher(path).find());
            return new Plan(Kind.CREATED, lines(Map.of(), wanted));
        }
        if (before.get().equals(after)) {
            return new Plan(Kind.UNCHANGED, List.of());
        }
        List<String> changes = lines(old, wanted);
        return new Plan(Kind.UPDATED, changes.isEmpty() ? List.of("~ the order of a list") : changes);
    }

    private static List<String> lines(Map<String, String> old, Map<String, String> wanted) {
        List<String> lines = new ArrayList<>();
        wanted.forEach((path, value) -> {
            String was = old.get(path);
            if (isSecret(path, old, wanted)) {
                if (!value.equals(was)) {
                    lines.add((was == null ? "+ " : "~ ") + path + " = " + HIDDEN);
                }
            } else if (was == null) {
                lines.add("+ " + path + " = " + shown(asTyped(path, value), 0));
            } else if (!was.equals(value)) {
                boolean looksEqual = asTyped(path, was).equals(asTyped(path, value));
                lines.add("~ " + path + " = "
                        + (looksEqual ? change(was, value) : change(asTyped(path, was), asTyped(path, value))));
            }
        });
        old.forEach((path, value) -> {
            if (!wanted.containsKey(path)) {
                lines.add(
                        "- " + path + " = " + (isSecret(path, old, wanted) ? HIDDEN : shown(asTyped(path, value), 0)));
            }
        });
        if (lines.size() > MAX_LINES) {
            int more = lines.size() - MAX_LINES;
            lines.subList(MAX_LINES, lines.size()).clear();
            lines.add("… and " + more + " more");
        }
        return List.copyOf(lines);
    }

    /** A manifest or an earlier release can have a credential in clear text, and plans end up in the logs of CI jobs. */
    private static boolean isSecret(String path, Map<String, String> old, Map<String, String> wanted) {
        Matcher variable = VARIABLE.matcher(path);
        boolean isVariable = variable.matches();
        return (isVariable && Credentials.isName(variable.group(2)))
                || Stream.of(old, wanted)
                        .anyMatch(spec -> (isVariable && spec.containsKey(variable.group(1) + ".secret.name"))
                                || Credentials.hasPassword(spec.getOrDefault(path, "")));
    }

    private static String asTyped(String path, String value) {
        return EXPANDED.matcher(path).find() ? EnvVariable.unescaped(value) : value;
    }

    private static String change(String was, String value) {
        int at = firstDifference(was, value);
        return shown(was, at) + " → " + shown(value, at);
    }

    /**
     * Flattens a tree into paths. Named list items are keyed by name, so that an insertion does not change all later
     * items.
     */
    private static void flatten(String path, JsonNode node, Map<String, String> into) {
        if (node.isObject()) {
            node.properties()
                    .forEach(field -> flatten(
                            path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue(), into));
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                String key = node.get(i).path("name").asText(Integer.toString(i));
                flatten(path + "[" + key + "]", node.get(i), into);
            }
        } else {
            into.put(path, node.asText().replace("\r", "\\r").replace("\n", "\\n"));
        }
    }

    private static int firstDifference(String one, String other) {
        int at = 0;
        while (at < Math.min(one.length(), other.length()) && one.charAt(at) == other.charAt(at)) {
            at++;
        }
        return at;
    }

    /** Shortens a long value to the part around {@code at}. */
    private static String shown(String value, int at) {
        if (value.length() <= MAX_VALUE_CHARS) {
            return value;
        }
        int start = Math.clamp(at - MAX_VALUE_CHARS / 2, 0, value.length() - MAX_VALUE_CHARS);
        int end = start + MAX_VALUE_CHARS;
        return (start > 0 ? "…" : "") + value.substring(start, end) + (end < value.length() ? "…" : "");
    }
}
