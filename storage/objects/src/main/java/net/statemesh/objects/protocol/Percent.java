// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** Percent-encoding as S3 and Signature Version 4 define it. */
public final class Percent {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private Percent() {}

    public static String encode(String text) {
        return encode(text, false);
    }

    /** Keeps slashes. */
    public static String encodePath(String text) {
        return encode(text, true);
    }

    private static String encode(String text, boolean keepsSlashes) {
        if (isUnreserved(text, keepsSlashes)) {
            return text;
        }
        StringBuilder encoded = new StringBuilder(text.length() + 16);
        for (byte b : text.getBytes(UTF_8)) {
            if (isUnreserved(b, keepsSlashes)) {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(HEX.toHighHexDigit(b)).append(HEX.toLowHexDigit(b));
            }
        }
        return encoded.toString();
    }

    private static boolean isUnreserved(String text, boolean keepsSlashes) {
        for (int i = 0; i < text.length(); i++) {
            if (!isUnreserved(text.charAt(i), keepsSlashes)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isUnreserved(int c, boolean keepsSlashes) {
        boolean isAlphanumeric = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
        return isAlphanumeric || c == '-' || c == '_' || c == '.' || c == '~' || (c == '/' && keepsSlashes);
    }

    /**
     * Decodes text that has one character per received byte. Invalid UTF-8 is refused, because replacing it would merge
     * distinct keys.
     */
    public static String decode(String raw) {
        if (isUnreserved(raw, true)) {
            return raw;
        }
        ByteBuffer bytes = ByteBuffer.allocate(raw.length());
        try {
            int at = 0;
            while (at < raw.length()) {
                boolean isEscape = raw.charAt(at) == '%';
                bytes.put((byte) (isEscape ? HexFormat.fromHexDigits(raw, at + 1, at + 3) : raw.charAt(at)));
                at += isEscape ? 3 : 1;
            }
            return UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw S3Error.INVALID_URI.with("The request contains text that is not percent-encoded UTF-8.");
        }
    }

    /**
     * Decodes a query string. A name that occurs twice is refused, so that the signature and the operation see the same
     * value.
     */
    public static Map<String, String> decodeQuery(String raw) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : raw.replace('+', ' ').split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = decode(equals < 0 ? pair : pair.substring(0, equals));
            if (parameters.put(name, equals < 0 ? "" : decode(pair.substring(equals + 1))) != null) {
                throw S3Error.INVALID_ARGUMENT.with("The parameter '" + name + "' occurs more than once.");
            }
        }
        return parameters;
    }

    /** Returns text in the form of a header value, which has one character per byte. */
    public static String asHeader(String text) {
        if (text.chars().anyMatch(c -> (c < ' ' && c != '\t') || c == 0x7f)) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "A value that is returned as a header must not contain control characters.");
        }
        return new String(text.strip().getBytes(UTF_8), ISO_8859_1);
    }
}
