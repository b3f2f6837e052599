// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import java.io.CharConversionException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Decodes user files as UTF-8 or UTF-16. Invalid bytes are an error and are never replaced. */
public final class Encodings {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private Encodings() {}

    /** Returns the text without a byte order mark, or throws with the line and value of the first invalid byte. */
    public static String text(byte[] bytes) throws CharConversionException {
        Charset charset = charset(bytes);
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = decoder.decode(in, out, true);
        out.flip();
        if (result.isError()) {
            long line = 1 + out.chars().filter(letter -> letter == '\n').count();
            throw new CharConversionException(String.format(
                    Locale.ROOT, "line %d has the byte 0x%02X, which is not %s", line, in.get(), charset));
        }
        String text = out.toString();
        return text.isEmpty() || text.charAt(0) != BYTE_ORDER_MARK ? text : text.substring(1);
    }

    /**
     * Detects the encoding from the byte order mark, or from the zero byte of an initial ASCII character (YAML 1.2.2,
     * 5.2).
     */
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = bytes[0] & 0xFF;
        int second = bytes[1] & 0xFF;
        if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if ((first == 0xFE && second == 0xFF) || (first == 0 && second != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }
}
