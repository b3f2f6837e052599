// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the text of a Dockerfile into instructions (Dockerfile reference, Format and Here-Documents). */
final class Parser {
    /** The flags of each instruction. Those that only tune the cache or the network are accepted and have no effect. */
    private static final Map<String, Set<String>> FLAGS = Map.of(
            "FROM", Set.of("platform"),
            "RUN", Set.of("mount", "network"),
            "COPY", Set.of("from", "chown", "chmod", "link"),
            "ADD", Set.of("chown", "chmod", "link", "checksum"),
            "HEALTHCHECK", Set.of("interval", "timeout", "start-period", "start-interval", "retries"));

    private static final Set<String> WITHOUT_FLAGS = Set.of(
            "ARG",
            "CMD",
            "ENTRYPOINT",
            "ENV",
            "EXPOSE",
            "LABEL",
            "MAINTAINER",
            "ONBUILD",
            "SHELL",
            "STOPSIGNAL",
            "USER",
            "VOLUME",
            "WORKDIR");
    private static final Set<String> WITH_DOCUMENTS = Set.of("RUN", "COPY", "ADD");
    private static final Pattern DIRECTIVE = Pattern.compile("(?i)#\\s*(syntax|escape|check)\\s*=\\s*(.*?)\\s*");
    private static final Pattern FLAG = Pattern.compile("--([a-z-]+)(?:=(\\S*))?\\s*");
    private static final Pattern DOCUMENT = Pattern.compile("\\d*<<(-?)([\"']?)([\\w.-]+)\\2");

    private final List<String> lines;
    private final char escape;
    private int next;

    Parser(String text) {
        lines = text.replaceFirst("^\\uFEFF", "").lines().toList();
        escape = lines.stream()
                        .map(DIRECTIVE::matcher)
                        .takeWhile(Matcher::matches)
                        .anyMatch(found -> found.group(1).equalsIgnoreCase("escape")
                                && found.group(2).equals("`"))
                ? '`'
                : '\\';
    }

    char escape() {
        return escape;
    }

    List<Instruction> instructions() {
        List<Instruction> instructions = new ArrayList<>();
        while (skipComments()) {
            int line = next + 1;
            instructions.add(instruction(line, joinedLine()));
        }
        return instructions;
    }

    private boolean skipComments() {
        while (next < lines.size()
                && (lines.get(next).isBlank() || lines.get(next).strip().startsWith("#"))) {
            next++;
        }
        return next < lines.size();
    }

    private String joinedLine() {
        StringBuilder joined = new StringBuilder();
        boolean continues = true;
        while (continues && skipComments()) {
            String line = lines.get(next++).stripTrailing();
            continues = line.charAt(line.length() - 1) == escape;
            joined.append(line, 0, line.length() - (continues ? 1 : 0));
        }
        return joined.toString().strip();
    }

    private Instruction instruction(int line, String text) {
        String[] parts = text.split("\\s+", 2);
        String keyword = parts[0].toUpperCase(Locale.ROOT);
        String rest = parts.length == 2 ? parts[1] : "";
        List<Instruction.Flag> flags = new ArrayList<>();
        for (Matcher flag = FLAG.matcher(rest); FLAGS.containsKey(keyword) && flag.lookingAt(); flag.reset(rest)) {
            flags.add(new Instruction.Flag(flag.group(1), Objects.toString(flag.group(2), "")));
            rest = rest.substring(flag.end());
        }
        Instruction head = new Instruction(line, keyword, flags, rest, List.of());
        check(head);
        return WITH_DOCUMENTS.contains(keyword) && head.execForm().isEmpty()
                ? new Instruction(line, keyword, flags, rest, documents(head))
                : head;
    }

    private static void check(Instruction instruction) {
        String keyword = instruction.keyword();
        if (!FLAGS.containsKey(keyword) && !WITHOUT_FLAGS.contains(keyword)) {
            throw instruction.error(
                    "is not an instruction",
                    keyword.contains("\0")
                            ? "save the Dockerfile as UTF-8"
                            : "correct its first word, or end the line before it with \\");
        }
        for (Instruction.Flag flag : instruction.flags()) {
            if (!FLAGS.getOrDefault(keyword, Set.of()).contains(flag.name())) {
                throw instruction.error(
                        "has the option --" + flag.name() + ", which a build in the zone does not support",
                        "remove it, or build elsewhere and deploy with --image REF");
            }
        }
        if (instruction.arguments().isEmpty()) {
            throw instruction.error("has no arguments", "complete or remove the instruction");
        }
    }

    private List<Instruction.HereDocument> documents(Instruction head) {
        List<Instruction.HereDocument> documents = new ArrayList<>();
        for (String word : Words.split(head.arguments(), escape)) {
            Matcher marker = DOCUMENT.matcher(word);
            if (marker.matches()) {
                String name = marker.group(3);
                documents.add(new Instruction.HereDocument(
                        name,
                        content(head, name, !marker.group(1).isEmpty()),
                        marker.group(2).isEmpty()));
            }
        }
        return documents;
    }

    private String content(Instruction head, String name, boolean stripsTabs) {
        StringBuilder content = new StringBuilder();
        while (next < lines.size()) {
            String line = stripsTabs ? lines.get(next++).replaceFirst("^\t+", "") : lines.get(next++);
            if (line.equals(name)) {
                return content.toString();
            }
            content.append(line).append('\n');
        }
        throw head.error("begins a here-document that does not end", "end it with a line that holds only " + name);
    }
}
