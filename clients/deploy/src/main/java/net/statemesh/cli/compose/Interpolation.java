// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands {@code $NAME}, {@code ${NAME:-default}} and the like (Compose Specification, "Interpolation"). The value of a
 * variable is not expanded again.
 */
final class Interpolation {
    private static final int MAX_NESTING = 32;
    private static final int MAX_CHARS = 1 << 20;
    private static final Pattern NAME = Pattern.compile("[_a-zA-Z][_a-zA-Z0-9]*");
    private static final Pattern BRACED = Pattern.compile("(" + NAME + ")(?:(:?)([-+?])(.*))?", Pattern.DOTALL);

    private final Function<String, Optional<Value>> variables;
    private final Place place;
    private final Findings findings;
    private final Map<String, String> used = new LinkedHashMap<>();

    private Interpolation(Function<String, Optional<Value>> variables, Place place, Findings findings) {
        this.variables = variables;
        this.place = place;
        this.findings = findings;
    }

    static Value of(String text, Place place, Function<String, Optional<Value>> variables, Findings findings) {
        Interpolation interpolation = new Interpolation(variables, place, findings);
        String expanded = interpolation.expand(text, 0);
        findings.count(place, expanded.length());
        return Value.scalar(Value.Kind.TEXT, place, expanded, interpolation.used);
    }

    private String expand(String text, int depth) {
        StringBuilder result = new StringBuilder();
        Matcher name = NAME.matcher(text);
        int at = 0;
        while (at < text.length()) {
            if (result.length() > MAX_CHARS || depth > MAX_NESTING) {
                findings.stop(
                        place,
                        "its variables expand to more than " + MAX_CHARS + " characters or " + MAX_NESTING + " levels",
                        "simplify the expression");
                return "";
            }
            if (text.startsWith("$$", at)) {
                result.append('$');
                at += 2;
            } else if (text.startsWith("${", at)) {
                int end = closingBrace(text, at);
                Matcher parts = BRACED.matcher(end < 0 ? "" : text.substring(at + 2, end));
                if (!parts.matches()) {
                    findings.stop(
                            place,
                            "'${' does not begin a valid variable",
                            "write ${NAME} or ${NAME:-default}; $$ is a dollar for the container");
                    return "";
                }
                result.append(parts.group(3) == null ? plain(parts.group(1)) : conditional(parts, depth));
                at = end + 1;
            } else if (text.charAt(at) == '$'
                    && name.region(at + 1, text.length()).lookingAt()) {
                result.append(plain(name.group()));
                at = name.end();
            } else {
                result.append(text.charAt(at++));
            }
        }
        return result.toString();
    }

    /** Returns the index of the matching brace, or of the last one if the braces are unbalanced. */
    private static int closingBrace(String text, int start) {
        int open = 0;
        int last = -1;
        for (int at = start; at < text.length(); at++) {
            if (text.charAt(at) == '{') {
                open++;
            } else if (text.charAt(at) == '}') {
                last = at;
                if (--open == 0) {
                    break;
                }
            }
        }
        return last;
    }

    private String plain(String name) {
        Optional<Value> value = variables.apply(name);
        if (value.isEmpty()) {
            findings.note(
                    place,
                    "the variable " + name + " is not set, and expands to an empty string",
                    "set it in .env, or write $$" + name + " if it is the container's");
            return "";
        }
        used.putAll(value.get().variables());
        used.put(name, value.get().text());
        return value.get().text();
    }

    private String conditional(Matcher parts, int depth) {
        String name = parts.group(1);
        boolean emptyCounts = parts.group(2).isEmpty();
        boolean set = variables
                .apply(name)
                .filter(value -> emptyCounts || !value.text().isEmpty())
                .isPresent();
        if (parts.group(3).equals("+")) {
            return set ? expand(parts.group(4), depth + 1) : "";
        }
        if (set) {
            return plain(name);
        }
        if (parts.group(3).equals("?")) {
            String said = parts.group(4).isEmpty() ? "" : " (" + parts.group(4) + ")";
            findings.stop(place, "the variable " + name + " needs a value" + said, "set it in .env or in the shell");
            return "";
        }
        String otherwise = expand(parts.group(4), depth + 1);
        used.put(name, otherwise);
        return otherwise;
    }
}
