// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Forwards the output of redis-cli and looks for errors outside quoted values. It can convert CSV to the raw format,
 * which has one value in each line. Commands such as INFO print plain text in every format, and that text is copied.
 */
final class RedisReplies extends OutputStream {
    private static final int MAX_FIELD_CHARS = 128;

    /** Matches the start of an error in CSV, in JSON, in the terminal's format, and in plain text. */
    private static final Pattern ERROR =
            Pattern.compile("ERROR$|\\[*error:$|[ \\d)]*\\(error\\) |(?:ERR|NOPERM|NOAUTH|LOADING|BUSY|Invalid) ");

    private static final Pattern UNQUOTED_VALUE = Pattern.compile("NULL|true|false|-?inf|[-+.e\\d]*");

    /** The raw format omits this notice of a subscription. */
    private static final String NOTICE = "Reading messages...";

    private final OutputStream out;
    private final boolean toRaw;
    private final StringBuilder field = new StringBuilder();
    private final StringBuilder escape = new StringBuilder();
    private boolean copiesLine;
    private boolean inQuotes;
    private boolean inError;
    private volatile boolean hasError;

    RedisReplies(OutputStream out, boolean toRaw) {
        this.out = new BufferedOutputStream(out);
        this.toRaw = toRaw;
        copiesLine = !toRaw;
    }

    boolean hasError() {
        return hasError;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        for (int i = 0; i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    @Override
    public void write(int value) throws IOException {
        char next = (char) (value & 0xff);
        if (copiesLine) {
            out.write(next);
        }
        if (inQuotes && next != '\n') {
            readQuoted(next);
        } else if (next == '"' || next == ',' || next == '\n') {
            endField(next);
        } else if (field.length() < MAX_FIELD_CHARS) {
            field.append(next);
        } else if (!copiesLine) {
            print(field.toString() + next);
            copiesLine = true;
        }
    }

    private void readQuoted(char next) throws IOException {
        if (escape.isEmpty() && next == '"') {
            inQuotes = false;
        } else if (escape.isEmpty() && next != '\\') {
            printDecoded(next);
        } else if (escape.append(next).length() == (escape.indexOf("x") == 1 ? "\\x00" : "\\n").length()) {
            printDecoded(
                    switch (escape.charAt(1)) {
                        case 'x' -> copiesLine ? next : HexFormat.fromHexDigits(escape, 2, escape.length());
                        case 'a' -> 0x07;
                        case 'b' -> '\b';
                        case 'n' -> '\n';
                        case 'r' -> '\r';
                        case 't' -> '\t';
                        default -> next;
                    });
            escape.setLength(0);
        }
    }

    private void endField(char separator) throws IOException {
        String text = field.toString();
        field.setLength(0);
        escape.setLength(0);
        inQuotes = separator == '"';
        if (ERROR.matcher(text).lookingAt()) {
            hasError = true;
        }
        if (!copiesLine) {
            convert(text, separator);
        }
        if (separator == '\n') {
            copiesLine = !toRaw;
        }
    }

    private void convert(String text, char separator) throws IOException {
        if (text.equals("ERROR")) {
            inError = true;
        } else if (!inQuotes && UNQUOTED_VALUE.matcher(text).matches()) {
            print(text.replace("NULL", "") + (inError ? "\n\n" : "\n"));
            inError = false;
        } else if (!text.isEmpty() && !text.startsWith(NOTICE)) {
            print(text + separator);
            copiesLine = true;
        }
    }

    private void printDecoded(int value) throws IOException {
        if (!copiesLine) {
            out.write(value);
        }
    }

    private void print(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    /** Writes the rest of a last line that has no line break. */
    void finish() throws IOException {
        if (!copiesLine) {
            print(field.toString());
        }
        flush();
    }
}
