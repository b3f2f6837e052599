// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import java.util.Locale;

/** Quotes text like Go's {@code %q}, which is the format of downward API files. */
final class Quoted {
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000b\\\"";
    private static final String LETTERS = "abfnrtv\\\"";
    private static final int FIRST_BEYOND_ASCII = 0x80;
    private static final int FIRST_BEYOND_16_BITS = 0x10000;

    private Quoted() {}

    static String text(String value) {
        StringBuilder out = new StringBuilder("\"");
        value.codePoints().forEach(c -> append(out, c));
        return out.append('"').toString();
    }

    private static void append(StringBuilder out, int c) {
        int known = ESCAPED.indexOf(c);
        if (known >= 0) {
            out.append('\\').append(LETTERS.charAt(known));
        } else if (isPrinted(c)) {
            out.appendCodePoint(c);
        } else {
            String format = c < FIRST_BEYOND_ASCII ? "\\x%02x" : c < FIRST_BEYOND_16_BITS ? "\\u%04x" : "\\U%08x";
            out.append(String.format(Locale.ROOT, format, c));
        }
    }

    /** Mirrors Go's {@code strconv.IsPrint}. */
    private static boolean isPrinted(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.SPACE_SEPARATOR -> c == ' ';
            default -> true;
        };
    }
}
