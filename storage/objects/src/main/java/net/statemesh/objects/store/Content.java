// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.util.Objects.requireNonNull;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import net.statemesh.objects.protocol.BlockInput;
import net.statemesh.objects.protocol.ByteRange;
import org.jspecify.annotations.Nullable;

/** A range of a version's bytes. It stays readable until it is closed, even if the version is deleted meanwhile. */
public final class Content implements AutoCloseable {
    /** A piece lies in a data file, or in {@code data} if the file is 0. */
    private record Piece(long file, long offset, long length, ByteBuffer data) {}

    @FunctionalInterface
    public interface FileSink {
        void transfer(FileChannel file, long position, long length) throws IOException;
    }

    @FunctionalInterface
    public interface BufferSink {
        void write(ByteBuffer bytes) throws IOException;
    }

    private final DataFiles files;
    private final Version version;
    private final ByteRange range;
    private final List<Piece> pieces = new ArrayList<>();
    private long foundBytes;
    private @Nullable FileChannel openFile;

    /** Must run inside {@link DataFiles#lookUp}. */
    Content(Sql sql, DataFiles files, Version version, ByteRange range) throws SQLException {
        this.files = files;
        this.version = version;
        this.range = range;
        if (range.length() > 0) {
            sql.scan(
                    "SELECT start, size, file, data FROM segments WHERE id BETWEEN ? AND ? AND start < ? AND start + size > ? ORDER BY id",
                    this::addPiece,
                    Segments.id(version.content(), 0),
                    Segments.lastId(version.content()),
                    range.end(),
                    range.start());
        }
        if (foundBytes != range.length()) {
            throw new IllegalStateException(
                    "The segments of content " + version.content() + " do not add up to its size.");
        }
        forEachFile(files::pin);
    }

    /** Returns whether the range needs more pieces. */
    private boolean addPiece(ResultSet row) throws SQLException {
        Piece piece = piece(row, range);
        pieces.add(piece);
        foundBytes += piece.length;
        return foundBytes < range.length();
    }

    private void forEachFile(LongConsumer action) {
        for (Piece piece : pieces) {
            if (piece.file != 0) {
                action.accept(piece.file);
            }
        }
    }

    private static Piece piece(ResultSet row, ByteRange range) throws SQLException {
        long start = row.getLong(1);
        long offset = Math.max(0, range.start() - start);
        long length = Math.min(row.getLong(2), range.end() - start) - offset;
        long file = row.getLong(3);
        return new Piece(
                file,
                offset,
                length,
                file != 0 || length == 0
                        ? ByteBuffer.allocate(0)
                        : ByteBuffer.wrap(row.getBytes(4), (int) offset, (int) length));
    }

    public Version version() {
        return version;
    }

    public ByteRange range() {
        return range;
    }

    /**
     * The bytes at the beginning that are already in memory. {@link #sendRest} omits what the caller has consumed of
     * them.
     */
    public ByteBuffer beginning() {
        return pieces.isEmpty() ? ByteBuffer.allocate(0) : pieces.getFirst().data;
    }

    public void sendRest(BufferSink buffers, FileSink fileSink) throws IOException {
        for (Piece piece : pieces) {
            if (piece.file == 0) {
                buffers.write(piece.data);
            } else {
                fileSink.transfer(open(piece), piece.offset, piece.length);
            }
        }
    }

    public InputStream stream() {
        return new BlockInput() {
            private int index;
            private long done;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                for (; index < pieces.size() && done == pieces.get(index).length; index++) {
                    done = 0;
                }
                if (index == pieces.size()) {
                    return -1;
                }
                Piece piece = pieces.get(index);
                int count = (int) Math.min(length, piece.length - done);
                if (piece.file == 0) {
                    piece.data.get(into, offset, count);
                } else {
                    count = (done == 0 ? open(piece) : requireNonNull(openFile))
                            .read(ByteBuffer.wrap(into, offset, count), piece.offset + done);
                }
                if (count < 0) {
                    throw new EOFException(files.pathOf(piece.file) + " is shorter than its record in the database.");
                }
                done += count;
                return count;
            }
        };
    }

    private FileChannel open(Piece piece) throws IOException {
        closeFile();
        openFile = FileChannel.open(files.pathOf(piece.file));
        return openFile;
    }

    private void closeFile() throws IOException {
        if (openFile != null) {
            openFile.close();
        }
    }

    @Override
    public void close() throws IOException {
        forEachFile(files::unpin);
        closeFile();
    }
}
