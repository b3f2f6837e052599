// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.stream.Stream;

/** Normalizes the syntax of a path. It decodes escapes once and keeps the case; {@link CanonicalPath} goes further. */
public final class PlainPath {
    private PlainPath() {}

    /**
     * Decodes escapes, treats {@code \} as {@code /}, resolves dot segments, and drops the fragment, parameters and
     * empty segments.
     */
    public static String of(String path) {
        int fragment = path.indexOf('#');
        String decoded =
                decoded(fragment < 0 ? path : path.substring(0, fragment)).replace('\\', '/');
        Deque<String> elements = new ArrayDeque<>();
        for (String whole : decoded.split("/", -1)) {
            String element = whole.split(";", 2)[0];
            if (element.equals("..")) {
                elements.pollLast();
            } else if (!element.isEmpty() && !element.equals(".")) {
                elements.add(element);
            }
        }
        return "/" + String.join("/", elements) + (decoded.endsWith("/") && !elements.isEmpty() ? "/" : "");
    }

    /** Whether {@code bytes[from, to)} is free of syntax that servers normalize, apart from case and final dots. */
    public static boolean isPlain(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            byte each = bytes[at];
            boolean beginsElement = at > from && bytes[at - 1] == '/';
            if (each == '%'
                    || each == '\\'
                    || each == ';'
                    || each == '#'
                    || each < 0
                    || (each == '/' && at > from && bytes[at - 1] == '.')
                    || (beginsElement && (each == '/' || each == '.'))) {
                return false;
            }
        }
        return true;
    }

    /** Whether the path has a {@code ..} segment in any spelling that {@link CanonicalPath} folds. */
    public static boolean climbs(String path) {
        String text = CanonicalPath.folded(path);
        return text == null
                || Stream.of(text.split("[/\\\\]", -1))
                        .anyMatch(
                                element -> element.split("[;?#\0]", 2)[0].trim().equals(".."));
    }

    static String decoded(String path) {
        StringBuilder text = new StringBuilder(path.length());
        for (int at = 0; at < path.length(); at++) {
            boolean isEscape = path.charAt(at) == '%'
                    && at + 2 < path.length()
                    && HexFormat.isHexDigit(path.charAt(at + 1))
                    && HexFormat.isHexDigit(path.charAt(at + 2));
            text.append(isEscape ? (char) HexFormat.fromHexDigits(path, at + 1, at + 3) : path.charAt(at));
            at += isEscape ? 2 : 0;
        }
        return text.toString();
    }
}
