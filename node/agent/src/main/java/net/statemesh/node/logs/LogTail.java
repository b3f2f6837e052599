// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.logs;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the last lines of a log file by reading it backwards. */
public final class LogTail {
    private static final int BLOCK_BYTES = 8 << 10;
    private static final int MAX_LETTER_BYTES = 4;
    private static final ByteString LINE_END = ByteString.copyFromUtf8("\n");

    private LogTail() {}

    /**
     * The offset of the last lines.
     *
     * @param missing how many of the requested lines the file lacks
     */
    record Start(long offset, long missing) {}

    /**
     * Returns at most the last {@code maxLines} lines and {@code maxChars} characters, or an empty string if the file
     * cannot be read.
     */
    public static String text(Path log, int maxLines, int maxChars) {
        ByteString text = ByteString.EMPTY;
        try (LogFile file = LogFile.openSnapshot(log)) {
            file.seekTail(maxLines);
            for (Optional<LogLine> line = file.next(); line.isPresent(); line = file.next()) {
                text = text.concat(line.get().text()).concat(line.get().partial() ? ByteString.EMPTY : LINE_END);
                // A UTF-8 character has at most four bytes.
                text = text.substring(Math.max(0, text.size() - MAX_LETTER_BYTES * maxChars));
            }
        } catch (IOException e) {
            return "";
        }
        String letters = (text.endsWith(LINE_END) ? text.substring(0, text.size() - 1) : text).toStringUtf8();
        return letters.length() <= maxChars ? letters : letters.substring(letters.length() - maxChars);
    }

    /** Finds the first entry of the last {@code count} lines before {@code length}. */
    static Start find(RandomAccessFile file, long length, long count) throws IOException {
        if (count <= 0) {
            return new Start(length, 0);
        }
        Set<String> streams = new HashSet<>();
        long found = 0;
        long begin = length;
        byte[] block = new byte[BLOCK_BYTES + LogLine.MAX_HEADER_BYTES];
        for (long at = length; at > 0; ) {
            int size = (int) Math.min(BLOCK_BYTES, at);
            at -= size;
            int read = (int) Math.min(length - at, size + LogLine.MAX_HEADER_BYTES);
            file.seek(at);
            file.readFully(block, 0, read);
            for (int i = size - 1; i >= 0; i--) {
                boolean entryBegins = at + i == 0 || (i > 0 ? block[i - 1] : before(file, at)) == '\n';
                if (!entryBegins) {
                    continue;
                }
                LogLine.Tag tag = LogLine.tag(block, i, read - i);
                // A stream's last entry counts as a line even if it is partial.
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
