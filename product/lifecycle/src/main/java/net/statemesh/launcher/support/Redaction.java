// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Json;

/** Removes whatever looks like a secret from free text. It prefers removing too much. Pure. */
final class Redaction {
    private static final int MAX_LINE_CHARS = 4_000;
    private static final String REMOVED = "[removed]";

    /** Each pattern keeps its first group. */
    private static final List<Pattern> SECRETS = Stream.of(
                    "()-----BEGIN .*",
                    // The last line of a PEM block can be short, and a log's tail can begin inside a block.
                    "()^\\s*+[A-Za-z0-9+/]++={0,2}(?=\\n\\s*+-----END )",
                    // A value can contain spaces and quotes, so the rest of the line goes.
                    "(?i)((?:pass(?:word|wd|phrase)|secret|token|credential|authorization|cookie|mnemonic|key)[\\w-]{0,30}[\\\\\"']{0,3} ?[=:]).*",
                    "(?i)(\\b(?:bearer|basic) |password (?=['\"])|--[\\w-]{0,30}(?:password|passphrase|secret|token|key) ).*",
                    // The kubelet logs the spec of a container that cannot start, and PostgreSQL a statement that
                    // fails.
                    "(&(?:Ephemeral)?Container\\{|EnvVar\\{|\\b(?:cmd|command|args|env)=|STATEMENT:|DETAIL:).*",
                    "(://)[^\\s\"]*(?=@)",
                    // Webhooks and RPC providers have their key in the path.
                    "(://[^\\s/?\"]++[/?])(?!(?:readyz|healthz?)\\s)[^\\s\"]+",
                    "(\\bPOST /)\\S+",
                    "()eyJ[\\w.=-]{10,}",
                    "()\\b(?:AKIA|ASIA)[A-Z0-9]{16}",
                    "()\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b")
            .map(regex -> Pattern.compile(regex, Pattern.MULTILINE))
            .toList();

    private static final Pattern WORD = Pattern.compile("[\\w+/-]{22,}={0,2}");
    /** Paths, names and UUIDs have no capitals. Reasons and class names have only words between theirs. */
    private static final Pattern READABLE = Pattern.compile("(?!.*[a-z0-9]{24})(?:[a-z0-9_/=-]|[A-Z][a-z]{2})*+");

    private Redaction() {}

    static String of(String text) {
        String result = text.lines()
                .map(line -> line.length() > MAX_LINE_CHARS ? REMOVED : line)
                .collect(Collectors.joining("\n"));
        for (Pattern secret : SECRETS) {
            result = secret.matcher(result).replaceAll("$1" + REMOVED);
        }
        return WORD.matcher(result)
                .replaceAll(word -> READABLE.matcher(word.group()).matches() ? "$0" : REMOVED);
    }

    static JsonNode of(JsonNode tree) {
        if (tree.isObject()) {
            ObjectNode copy = Json.object();
            tree.properties().forEach(field -> copy.set(field.getKey(), of(field.getValue())));
            return copy;
        }
        if (tree.isArray()) {
            return Json.array().addAll(tree.valueStream().map(Redaction::of).toList());
        }
        return tree.isTextual() ? TextNode.valueOf(of(tree.asText())) : tree;
    }
}
