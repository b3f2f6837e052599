// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the invocations of {@code statemesh} in one line of shell, as far as examples use the shell's syntax. */
final class ShellLine {
    /** A comment, a redirection, something that separates commands, or a word with its quotes. */
    private static final Pattern TOKEN = Pattern.compile("(?<comment>#.*)"
            + "|(?<separator>(?:\\w+=)?\"?[$<]\\(|\\)\"?|[|&;]+)"
            + "|(?<redirection>\\d?[<>]+&?\\s*[^\\s)]+)"
            + "|(?<word>(?:'[^']*'|\"[^\"]*\"|\\$\\([^)]*\\)|\\\\.|[^\\s'\";)])+)");

    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    private static final Pattern PREFIX = Pattern.compile("sudo|-E|time|watch|\\w+=.*");
    private static final Pattern PROGRAM = Pattern.compile("(\\./)?statemesh");

    private ShellLine() {}

    /** The arguments of each invocation, without quotes. */
    static List<List<String>> invocations(String line) {
        return commands(line).stream()
                .map(words ->
                        words.stream().dropWhile(PREFIX.asMatchPredicate()).toList())
                .filter(words ->
                        !words.isEmpty() && PROGRAM.matcher(words.getFirst()).matches())
                .map(words -> words.subList(1, words.size()))
                .toList();
    }

    private static List<List<String>> commands(String line) {
        List<List<String>> commands = new ArrayList<>(List.of(new ArrayList<>()));
        Matcher token = TOKEN.matcher(line);
        int position = 0;
        while (token.find(position) && token.group("comment") == null) {
            position = token.end();
            boolean argument = !commands.getLast().isEmpty() && token.group().matches("\"?\\$\\(");
            if (argument) {
                // a command substitution as an argument: its value is unknown, like that of a variable
                commands.getLast().add("$VALUE");
                int end = line.indexOf(token.group().startsWith("\"") ? ")\"" : ")", position);
                position = end < 0 ? line.length() : end + token.group().length() - 1;
            } else if (token.group("separator") != null) {
                commands.add(new ArrayList<>());
            } else if (token.group("word") != null) {
                commands.getLast().add(QUOTED.matcher(token.group()).replaceAll("$1$2"));
            }
        }
        return commands;
    }
}
