// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits a log at line feeds. A carriage return inside a line is kept, because progress displays use it. */
final class LogStream {
    private static final int CHUNK_BYTES = 32 << 10;

    private LogStream() {}

    /** Passes on each line without its terminator until the stream closes. */
    static void lines(InputStream in, Consumer<String> to) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
            int start = 0;
            for (int at = 0; at < length; at++) {
                if (chunk[at] == '\n') {
                    line.write(chunk, start, at - start);
                    to.accept(text(line));
                    start = at + 1;
                }
            }
            line.write(chunk, start, length - start);
        }
        if (line.size() > 0) {
            to.accept(text(line));
        }
    }

    private static String text(ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }
}
