// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.launcher.preflight.Preflight;

/**
 * Commands as the person at the keyboard types them, so that what is printed can be pasted.
 *
 * @param program as he called it: {@code ./statemesh}, {@code statemesh}, a path
 * @param tool what makes him root; empty for root himself
 */
public record Typed(String program, String tool) {
    /** How the program was called; its scripts set it. */
    static final String PROGRAM = "STATEMESH_COMMAND";

    /** Words that only root can say. */
    private static final Set<String> ROOTS = Set.of("up", "down", "dev");

    /** A command after {@code --} runs on another machine. */
    private static final Pattern COMMAND = Pattern.compile("(?<! -- )\\bstatemesh ([a-z]+)");

    private static final Pattern PLAIN = Pattern.compile("[\\w./:=@%+,~-]+");

    /** As this process was called. */
    public static Typed by(Map<String, String> variables) {
        String tool = Person.behindRoot(variables).map(Person::tool).orElse(Preflight.isRoot() ? "" : "sudo");
        return new Typed(program(variables), tool);
    }

    static String program(Map<String, String> variables) {
        String called = variables.getOrDefault(PROGRAM, "statemesh");
        boolean onPath = List.of(variables.getOrDefault("PATH", "").split(":")).stream()
                .anyMatch(folder -> called.equals(folder + "/statemesh"));
        return onPath ? "statemesh" : quoted(called);
    }

    /** A command that root does. */
    public String asRoot(String words) {
        return (tool.isEmpty() ? "" : tool + " ") + program + " " + words;
    }

    /** Advice with commands that begin with {@code statemesh}: each as it is typed here. */
    public String advice(String text) {
        return COMMAND.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        ROOTS.contains(found.group(1)) ? asRoot(found.group(1)) : program + " " + found.group(1)));
    }

    /** One word for a shell. */
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
