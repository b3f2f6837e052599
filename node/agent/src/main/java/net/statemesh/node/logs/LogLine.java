// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.logs;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * One entry of a CRI log file: {@code <RFC 3339 time> <stdout|stderr> <F|P> <text>}.
 *
 * @param partial whether the line continues in the stream's next entry
 * @param text the bytes without a line ending, because a character may span two entries
 */
record LogLine(OffsetDateTime time, String stream, boolean partial, ByteString text) {
    private static final int FIELDS = 4;
    private static final String PARTIAL = "P";
    /** Always writes nine digits, as the kubelet does, so that timestamps sort as text. */
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX");

    /** Longer than time, stream and tag together. */
    static final int MAX_HEADER_BYTES = 64;

    /** Returns empty for a malformed line, such as one that a crash truncated. */
    static Optional<LogLine> parse(byte[] bytes, int offset, int length) {
        String[] header = header(bytes, offset, length);
        if (header.length < FIELDS - 1) {
            return Optional.empty();
        }
        try {
            int text = Math.min(length, header[0].length() + header[1].length() + header[2].length() + FIELDS - 1);
            return Optional.of(new LogLine(
                    OffsetDateTime.parse(header[0]),
                    header[1],
                    isPartial(header),
                    ByteString.copyFrom(bytes, offset + text, length - text)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** An entry's stream, and whether its line continues. */
    record Tag(String stream, boolean partial) {}

    /** Reads only the tag of the entry at this offset. */
    static Tag tag(byte[] bytes, int offset, int length) {
        String[] header = header(bytes, offset, length);
        return header.length < FIELDS - 1 ? new Tag("", false) : new Tag(header[1], isPartial(header));
    }

    private static boolean isPartial(String[] header) {
        return header[2].startsWith(PARTIAL);
    }

    private static String[] header(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, Math.min(length, MAX_HEADER_BYTES), StandardCharsets.ISO_8859_1)
                .split(" ", FIELDS);
    }

    String timestamp() {
        return TIMESTAMP.format(time);
    }
}
