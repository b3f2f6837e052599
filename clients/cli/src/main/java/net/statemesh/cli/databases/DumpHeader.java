// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Lets an older server load the script of a newer pg_dump. Such a script begins by turning off {@code transaction_timeout}, which exists
 * only since PostgreSQL 17 and is off by default. Only the header changes, so no data does.
 */
final class DumpHeader {
    private static final int MAX_BYTES = 16 << 10;
    private static final String NEWER_SETTING = "SET transaction_timeout = 0;";

    /** None of these lines can leave a string or a statement open. */
    private static final Pattern HEADER_LINE =
            Pattern.compile("(--.*|\\\\restrict \\w+|SET \\w+ = \\w+;)?\\r?\\n", Pattern.UNIX_LINES);

    private DumpHeader() {}

    /** Returns the script without that setting. Its line stays, so that errors have the file's line numbers. */
    static InputStream portable(InputStream script) throws IOException {
        InputStream rest = new BufferedInputStream(script);
        ByteArrayOutputStream header = new ByteArrayOutputStream();
        boolean continues = true;
        while (continues && header.size() < MAX_BYTES) {
            String line = readLine(rest);
            continues = HEADER_LINE.matcher(line).matches();
            String kept = continues && line.startsWith(NEWER_SETTING) ? line.substring(NEWER_SETTING.length()) : line;
            header.writeBytes(kept.getBytes(StandardCharsets.ISO_8859_1));
        }
        return new SequenceInputStream(new ByteArrayInputStream(header.toByteArray()), rest);
    }

    /** Returns one character for each byte, including the line's end. */
    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.append((char) next);
            if (next == '\n' || line.length() == MAX_BYTES) {
                break;
            }
        }
        return line.toString();
    }
}
