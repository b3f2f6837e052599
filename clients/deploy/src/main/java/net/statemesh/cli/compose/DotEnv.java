// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code .env} and {@code env_file} files as Compose does. Findings never quote a line, because it may contain a
 * password.
 */
final class DotEnv {
    private static final String BLANK = "[ \\t\\x0B\\f\\r\\u0085\\u00A0]";
    private static final Pattern BETWEEN = Pattern.compile("(?:[\\s\\u0085\\p{Z}]++|#[^\\n]*+)*+");
    private static final Pattern NAME = Pattern.compile(
            "(?:export[ \\t]+)?([\\p{L}\\p{N}_.\\[\\]-]+)" + BLANK + "*(?:([=:])" + BLANK + "*|(?=\\n)|\\z)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([abfnrtv$\"\\\\]|0[0-3][0-7]{2})");
    private static final int OCTAL = 8;

    private final String text;
    private final Place file;
    private final Map<String, Value> outer;
    private final Map<String, Value> read;
    private final Findings findings;
    private int at;
    private int line = 1;

    private DotEnv(String text, Place file, Map<String, Value> outer, Map<String, Value> read, Findings findings) {
        this.text = text;
        this.file = file;
        this.outer = outer;
        this.read = read;
        this.findings = findings;
    }

    /**
     * Parses a file and adds its variables to {@code into}.
     *
     * @param outer variables that take precedence over the file's own during interpolation
     * @param into initially holds the variables of earlier files
     */
    static void read(String text, Place file, Map<String, Value> outer, Map<String, Value> into, Findings findings) {
        // With CR line endings, the whole file would become the value of the first variable.
        new DotEnv(text.contains("\n") ? text : text.replace('\r', '\n'), file, outer, into, findings).statements();
    }

    /** Parses {@code format: raw}, in which a value is everything after the first {@code =}. */
    static void readRaw(String text, Place file, Map<String, Value> outer, Map<String, Value> into) {
        List<String> lines = text.lines().map(String::stripLeading).toList();
        for (int i = 0; i < lines.size(); i++) {
            String[] parts = lines.get(i).split("=", 2);
            if (parts.length == 2 && !parts[0].startsWith("#")) {
                into.put(parts[0], Value.text(file.field(parts[0], i + 1), parts[1]));
            } else if (outer.containsKey(parts[0])) {
                into.put(parts[0], outer.get(parts[0]));
            }
        }
    }

    private void statements() {
        Matcher between = BETWEEN.matcher(text);
        Matcher name = NAME.matcher(text);
        while (between.region(at, text.length()).lookingAt() && between.end() < text.length()) {
            advanceTo(between.end());
            if (!name.region(at, text.length()).lookingAt()) {
                findings.stop(
                        file.field("", line),
                        "this line does not begin with a name and '='",
                        "write NAME=value, or # before a comment");
                advanceTo(endOfLine());
                continue;
            }
            Place place = file.field(name.group(1), line);
            advanceTo(name.end());
            if (name.group(2) != null) {
                read.put(name.group(1), value(place));
            } else if (outer.containsKey(name.group(1))) {
                read.put(name.group(1), outer.get(name.group(1)));
            }
        }
    }

    private Value value(Place place) {
        if (text.startsWith("'", at)) {
            return Value.text(place, quoted('\'', place));
        }
        if (text.startsWith("\"", at)) {
            return interpolated(
                    ESCAPE.matcher(quoted('"', place)).replaceAll(found -> unescaped(found.group(1))), place);
        }
        String rest = text.substring(at, endOfLine());
        advanceTo(endOfLine());
        return interpolated(rest.split(" #", 2)[0].replaceFirst("[\\s\\u0085\\p{Z}]+\\z", ""), place);
    }

    private String quoted(char quote, Place place) {
        StringBuilder value = new StringBuilder();
        for (int i = at + 1; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter == quote) {
                advanceTo(i + 1);
                return value.toString();
            }
            if (letter == '\\' && i + 1 < text.length()) {
                letter = text.charAt(++i);
                value.append(letter == quote ? "" : "\\");
            }
            value.append(letter);
        }
        findings.stop(place, "its quote is never closed", "end the value with " + quote);
        advanceTo(text.length());
        return "";
    }

    private static String unescaped(String escape) {
        int control = "abfnrtv".indexOf(escape);
        if (control >= 0) {
            return String.valueOf("\007\b\f\n\r\t\013".charAt(control));
        }
        String meant = escape.length() > 1 ? Character.toString(Integer.parseInt(escape, OCTAL)) : escape;
        return Matcher.quoteReplacement(escape.equals("$") ? "$$" : meant);
    }

    private Value interpolated(String value, Place place) {
        return Interpolation.of(
                value, place, name -> Optional.ofNullable(outer.getOrDefault(name, read.get(name))), findings);
    }

    private int endOfLine() {
        int end = text.indexOf('\n', at);
        return end < 0 ? text.length() : end;
    }

    private void advanceTo(int end) {
        line += (int) text.substring(at, end).chars().filter(c -> c == '\n').count();
        at = end;
    }
}
