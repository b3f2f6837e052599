// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.logs;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The last lines of a log file, found from its end. */
public final class LogTail {
    private static final int BLOCK_BYTES = 8 << 10;
    private static final int MAX_LETTER_BYTES = 4;
    private static final ByteString LINE_END = ByteString.copyFromUtf8("\n");

    private LogTail() {}

    /**
     * Where the last lines begin.
     *
     * @param missing how many of the wanted lines the file does not have
     */
    record Start(long offset, long missing) {}

    /** At most {@code maxLines} lines and {@code maxChars} characters of text; empty when the file cannot be read. */
    public static String text(Path log, int maxLines, int maxChars) {
        ByteString text = ByteString.EMPTY;
        try (LogFile file = LogFile.asItIs(log)) {
            file.seekTail(maxLines);
            for (Optional<LogLine> line = file.next(); line.isPresent(); line = file.next()) {
                text = text.concat(line.get().text()).concat(line.get().partial() ? ByteString.EMPTY : LINE_END);
                // no letter has more than four bytes
                text = text.substring(Math.max(0, text.size() - MAX_LETTER_BYTES * maxChars));
            }
        } catch (IOException e) {
            return "";
        }
        String letters = (text.endsWith(LINE_END) ? text.substring(0, text.size() - 1) : text).toStringUtf8();
        return letters.length() <= maxChars ? letters : letters.substring(letters.length() - maxChars);
    }

    /** Finds the first of the last {@code count} lines before {@code length}, with all of its entries. */
    static Start find(RandomAccessFile file, long length, long count) throws IOException {
        if (count <= 0) {
            return new Start(length, 0);
        }
        Set<String> streams = new HashSet<>();
        long found = 0;
        long begin = length;
        byte[] block = new byte[BLOCK_BYTES + LogLine.MAX_HEAD_BYTES];
        for (long at = length; at > 0; ) {
            int size = (int) Math.min(BLOCK_BYTES, at);
            at -= size;
            int read = (int) Math.min(length - at, size + LogLine.MAX_HEAD_BYTES);
            file.seek(at);
            file.readFully(block, 0, read);
            for (int i = size - 1; i >= 0; i--) {
                boolean entryBegins = at + i == 0 || (i > 0 ? block[i - 1] : before(file, at)) == '\n';
                if (!entryBegins) {
                    continue;
                }
                LogLine.Tag tag = LogLine.tag(block, i, read - i);
                // a piece ends its line where the rest is not written yet
                boolean endsLine = streams.add(tag.stream()) || !tag.partial();
                if (endsLine && found == count) {
                    return new Start(begin, 0);
                }
                found += endsLine ? 1 : 0;
                begin = at + i;
            }
        }
        return new Start(0, count - found);
    }

    private static int before(RandomAccessFile file, long offset) throws IOException {
        file.seek(offset - 1);
        return file.read();
    }
}
