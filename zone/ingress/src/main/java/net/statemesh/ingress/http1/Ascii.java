// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.http1;

import java.nio.charset.StandardCharsets;

/** Table-based classification of ASCII bytes. */
public final class Ascii {
    /** Token characters (RFC 9110, 5.6.2) in lower case with {@code _} read as {@code -}; 0 for everything else. */
    private static final byte[] FOLDED = new byte[256];

    private static final byte[] LOWER = new byte[256];
    private static final boolean[] HOST = new boolean[256];

    static {
        for (int value = 0; value < 256; value++) {
            LOWER[value] = (byte) (value >= 'A' && value <= 'Z' ? value + 0x20 : value);
        }
        for (byte value : bytes("!#$%&'*+-.^`|~0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ")) {
            FOLDED[value] = LOWER[value];
        }
        FOLDED['_'] = '-';
        for (byte value : bytes("-._0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ")) {
            HOST[value] = true;
        }
    }

    private Ascii() {}

    public static boolean hasUpperCase(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] >= 'A' && bytes[at] <= 'Z') {
                return true;
            }
        }
        return false;
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    public static byte lower(byte value) {
        return LOWER[value & 0xff];
    }

    /** Returns the byte as normalized for comparing header names, or 0 if names may not contain it. */
    static byte folded(byte value) {
        return FOLDED[value & 0xff];
    }

    static boolean isToken(byte value) {
        return FOLDED[value & 0xff] != 0;
    }

    static boolean isHost(byte value) {
        return HOST[value & 0xff];
    }

    static boolean isDigit(byte value) {
        return value >= '0' && value <= '9';
    }

    static boolean isBlank(byte value) {
        return value == ' ' || value == '\t';
    }

    /** Whether {@code bytes[from, to)} is free of CR, LF and NUL. */
    public static boolean isOneLine(byte[] bytes, int from, int to) {
        for (int at = ControlScan.next(bytes, from, to); at < to; at = ControlScan.next(bytes, at + 1, to)) {
            if (bytes[at] == '\r' || bytes[at] == '\n' || bytes[at] == 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@code bytes[from, to)} is {@code expected} (given in lower case), ignoring case. */
    public static boolean equalsIgnoreCase(byte[] bytes, int from, int to, byte[] expected) {
        if (to - from != expected.length) {
            return false;
        }
        for (int i = 0; i < expected.length; i++) {
            if (lower(bytes[from + i]) != expected[i]) {
                return false;
            }
        }
        return true;
    }
}
