// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands the variables and removes the quotes of one instruction's words (Dockerfile reference, Environment
 * replacement).
 */
public record Words(Instruction instruction, Map<String, String> variables, char escape) {
    private static final int MAX_CHARS = 1 << 20;
    private static final int MAX_DEPTH = 16;
    private static final Pattern NAME = Pattern.compile("\\w+");
    private static final Pattern BRACED = Pattern.compile("(?s)(\\w+)(?:(:?)([-+?])(.*))?");

    /** Splits at white space outside of quotes. The words keep their quotes. */
    static List<String> split(String text, char escape) {
        List<String> words = new ArrayList<>();
        int start = 0;
        char quote = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == escape && quote != '\'') {
                at++;
            } else if (c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                words.add(text.substring(start, at));
                start = at + 1;
            }
        }
        words.add(text.substring(start));
        words.removeIf(String::isEmpty);
        return words;
    }

    /** The instruction's arguments in either form, unexpanded. */
    public List<String> raw() {
        return instruction.execForm().orElseGet(() -> split(instruction.arguments(), escape));
    }

    public List<String> all() {
        return raw().stream().map(this::expand).toList();
    }

    /** All arguments as one word. */
    public String whole() {
        return expand(instruction.arguments());
    }

    public Optional<String> flag(String name) {
        return instruction.flag(name).map(this::expand);
    }

    /** The pairs of ENV or LABEL: {@code NAME=VALUE...}, or the older {@code NAME VALUE}. */
    public Map<String, String> pairs() {
        List<String> words = split(instruction.arguments(), escape);
        if (words.size() > 1 && !words.getFirst().contains("=")) {
            String value = instruction.arguments().substring(words.getFirst().length());
            return Map.of(expand(words.getFirst()), expand(value.strip()));
        }
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw instruction.error("has a word that is not NAME=VALUE", "put a value with spaces in quotes");
            }
            pairs.put(expand(word.substring(0, equals)), expand(word.substring(equals + 1)));
        }
        return Collections.unmodifiableMap(pairs);
    }

    public String expand(String word) {
        return expand(word, true, 0);
    }

    /** Quotes are ordinary characters in a here-document. */
    public String expand(Instruction.HereDocument document) {
        return document.expands() ? expand(document.content(), false, 0) : document.content();
    }

    private String expand(String text, boolean hasQuotes, int depth) {
        StringBuilder result = new StringBuilder();
        char quote = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote == '\'') {
                result.append(c);
            } else if (hasQuotes && quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (c == escape && at + 1 < text.length() && escapes(text.charAt(at + 1), hasQuotes, quote)) {
                result.append(text.charAt(++at));
            } else if (c == '$') {
                at = variable(text, at + 1, result, depth) - 1;
            } else {
                result.append(c);
            }
            if (result.length() > MAX_CHARS || depth > MAX_DEPTH) {
                throw instruction.error(
                        "expands to more than " + MAX_CHARS + " characters or " + MAX_DEPTH + " levels",
                        "put the value into a file");
            }
        }
        if (quote != 0) {
            throw instruction.error("has a quote that does not end", "add the closing " + quote);
        }
        return result.toString();
    }

    private boolean escapes(char following, boolean hasQuotes, char quote) {
        return following == '$' || following == escape || (hasQuotes && (quote == 0 || following == '"'));
    }

    /** Appends the variable that begins at {@code start}, after a dollar sign, and returns where it ends. */
    private int variable(String text, int start, StringBuilder result, int depth) {
        Matcher name = NAME.matcher(text).region(start, text.length());
        if (name.lookingAt()) {
            result.append(variables.getOrDefault(name.group(), ""));
            return name.end();
        }
        if (!text.startsWith("{", start)) {
            result.append('$');
            return start;
        }
        int open = 0;
        for (int at = start; at < text.length(); at++) {
            open += text.charAt(at) == '{' ? 1 : text.charAt(at) == '}' ? -1 : 0;
            if (open == 0) {
                result.append(braced(text.substring(start + 1, at), depth + 1));
                return at + 1;
            }
        }
        throw instruction.error("has a ${ that does not end", "add the closing }");
    }

    private String braced(String expression, int depth) {
        Matcher parts = BRACED.matcher(expression);
        if (!parts.matches()) {
            throw instruction.error(
                    "has ${" + expression + "}, which a build in the zone cannot expand",
                    "use ${NAME}, ${NAME:-DEFAULT}, ${NAME:+VALUE} or ${NAME:?MESSAGE}");
        }
        String value = variables.getOrDefault(parts.group(1), "");
        if (parts.group(3) == null) {
            return value;
        }
        boolean isSet = parts.group(2).isEmpty() ? variables.containsKey(parts.group(1)) : !value.isEmpty();
        if (parts.group(3).equals("+")) {
            return isSet ? expand(parts.group(4), true, depth) : "";
        }
        if (!isSet && parts.group(3).equals("?")) {
            throw instruction.error("needs a value for " + parts.group(1), "--build-arg " + parts.group(1) + "=VALUE");
        }
        return isSet ? value : expand(parts.group(4), true, depth);
    }
}
