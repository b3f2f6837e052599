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

/** Text out of files that people wrote: what an editor's byte order mark says, else UTF-8. No letter ever becomes another one. */
public final class Encodings {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private Encodings() {}

    /** The text without a byte order mark; an error that names the line and its byte where it is in no encoding of Unicode. */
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

    /** YAML 1.2.2, 5.2: the first character is a byte order mark or of ASCII, so that zeros tell where its bytes are. */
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
