// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Splits a command string into words as Compose does: by quotes and backslashes, without a shell. */
final class ShellWords {
    private static final String OPERATORS = ";&|<>";
    private static final String IN_A_SHELL = "write a list, or sh -c '…' for a shell";

    private ShellWords() {}

    static Value split(Value command, Findings findings) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        String text = command.text();
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (letter == '\\' && quote != '\'' && at + 1 < text.length()) {
                char escaped = text.charAt(++at);
                word.append(escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped);
                begun = true;
            } else if (quote == 0 && text.startsWith("$(", at) && text.indexOf(')', at) > 0) {
                int end = text.indexOf(')', at);
                word.append(text, at, end + 1);
                at = end;
                begun = true;
            } else if (quote != 0 ? letter == quote : letter == '"' || letter == '\'') {
                quote = quote == 0 ? letter : 0;
                begun = true;
            } else if (quote == 0 && OPERATORS.indexOf(letter) >= 0) {
                findings.note(
                        command,
                        "it is not run by a shell, so, as under Compose, it ends before '" + letter + "'",
                        IN_A_SHELL);
                begun &= letter != '>' || !word.toString().matches("[0-9].*");
                break;
            } else if (quote == 0 && " \t\r\n".indexOf(letter) >= 0) {
                if (begun) {
                    words.add(word.toString());
                }
                word.setLength(0);
                begun = false;
            } else {
                word.append(letter);
                begun = true;
            }
        }
        if (quote != 0) {
            findings.stop(command, "its quote " + quote + " is never closed", IN_A_SHELL);
        }
        if (begun) {
            words.add(word.toString());
        }
        return command.withItems(
                words.stream().map(each -> word(each, words, command)).toList());
    }

    /** Quotes words so that a shell splits the result into the same words. */
    static String quoted(List<String> words) {
        return words.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /**
     * Creates a word that records the variables whose values it contains. A value that spans several words is recorded
     * in all words.
     */
    private static Value word(String word, List<String> words, Value command) {
        Map<String, String> variables = new HashMap<>(command.variables());
        variables
                .values()
                .removeIf(value -> !word.contains(value) && words.stream().anyMatch(other -> other.contains(value)));
        return Value.scalar(Value.Kind.TEXT, command.place(), word, variables);
    }
}
