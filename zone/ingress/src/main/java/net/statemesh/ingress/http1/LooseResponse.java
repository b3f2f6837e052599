// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.http1;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Normalizes response headers with loose syntax but a clear meaning, as other proxies do: bare LF, folded lines, spaces
 * before a colon, control characters in a value, a repeated identical length, or a length with chunked encoding.
 * Requests are never normalized, because that enables smuggling.
 *
 * @param bytes the normalized head, or empty if the input is incomplete
 * @param end the index after the original head
 */
@SuppressWarnings("ArrayRecordComponent") // read once, never compared
record LooseResponse(byte[] bytes, int end) {
    private static final Pattern EMPTY_LINE = Pattern.compile("\r?\n\r?\n");
    private static final Pattern LINE_END = Pattern.compile("\r?\n");
    private static final Pattern FOLD = Pattern.compile("[ \t]*\r?\n[ \t]+");
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0a-\\x1f\\x7f]");
    private static final Pattern COMMA = Pattern.compile("[ \t]*,[ \t]*");

    static LooseResponse read(byte[] source, int from, int to) {
        String text = new String(source, from, to - from, StandardCharsets.ISO_8859_1);
        Matcher emptyLine = EMPTY_LINE.matcher(text);
        if (!emptyLine.find()) {
            return new LooseResponse(new byte[0], Fields.INCOMPLETE);
        }
        String unfolded = FOLD.matcher(text.substring(0, emptyLine.start())).replaceAll(" ");
        List<String> lines = LINE_END.splitAsStream(unfolded).toList();
        List<String> strict = new ArrayList<>();
        Set<String> lengths = new LinkedHashSet<>();
        boolean encoded = false;
        strict.add(lines.getFirst());
        for (String line : lines.subList(1, lines.size())) {
            int colon = line.indexOf(':');
            if (colon < 0) {
                strict.add(line);
                continue;
            }
            String name = line.substring(0, colon).stripTrailing();
            String value =
                    CONTROL.matcher(line.substring(colon + 1)).replaceAll(" ").strip();
            switch (name.toLowerCase(Locale.ROOT)) {
                case "content-length" -> lengths.addAll(List.of(COMMA.split(value, -1)));
                case "transfer-encoding" -> {
                    encoded = true;
                    strict.add(name + ": " + value);
                }
                default -> strict.add(name + ": " + value);
            }
        }
        if (encoded && !lengths.isEmpty()) {
            // The encoding takes precedence, and the connection must not be reused (RFC 9112, 6.3).
            strict.add("Connection: close");
        } else {
            lengths.forEach(length -> strict.add("Content-Length: " + length));
        }
        return new LooseResponse(Ascii.bytes(String.join("\r\n", strict) + "\r\n\r\n"), from + emptyLine.end());
    }
}
