// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.TowerTask;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileOwner;

/**
 * Stores a tower's proofs and the next proof's checkpoint ({@code docs/formats.md}). A file lock admits one service at
 * a time. It is not thread-safe; the prover's thread does all reads and writes after opening. Callers verify everything
 * that they read, so corruption only costs time.
 */
final class TowerFolder implements AutoCloseable {
    private static final byte[] FORMAT = "StateMesh tower 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern ANY_FORMAT = Pattern.compile("StateMesh tower \\d+\n?");

    /** The bytes of a record besides y and π: the tip, and the proof's length and header. */
    private static final int RECORD_HEADER_BYTES = 68;

    private final Path checkpoint;
    private final RandomAccessFile proofs;

    private TowerFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
        checkpoint = folder.resolve("checkpoint");
        proofs = new RandomAccessFile(folder.resolve("proofs").toFile(), "rwd");
    }

    static TowerFolder open(Path folder) {
        try {
            TowerFolder opened = new TowerFolder(folder);
            try {
                opened.claim();
                FileOwner.follow(folder.resolve("proofs"), folder);
                AtomicFile.removeDrafts(folder);
                return opened;
            } catch (IOException | OverlappingFileLockException e) {
                opened.close();
                throw e;
            }
        } catch (IOException | OverlappingFileLockException e) {
            throw new StateMeshException(
                    TowerErrors.BAD_FOLDER,
                    "The Tower Service cannot start in '" + folder + "'.",
                    List.of(e instanceof IOException ? e.toString() : "another Tower Service uses this folder"),
                    List.of("fix the cause, or configure another folder"),
                    e);
        }
    }

    private void claim() throws IOException {
        if (proofs.getChannel().tryLock() == null) {
            throw new OverlappingFileLockException();
        }
        byte[] header = read(0, FORMAT.length);
        if (!Arrays.equals(header, FORMAT)) {
            if (ANY_FORMAT
                    .matcher(new String(header, StandardCharsets.US_ASCII))
                    .matches()) {
                throw new IOException("its proofs were written by a later version of StateMesh");
            }
            write(0, FORMAT);
        }
    }

    /** Returns the stored, unverified proof of this task. */
    Optional<byte[]> proof(TowerTask task) throws IOException {
        ByteBuffer record = ByteBuffer.wrap(read(offset(task), recordBytes(task)));
        if (!Word.read(record).equals(task.tip())) {
            return Optional.empty();
        }
        byte[] proof = new byte[Math.min(record.getChar(), record.remaining())];
        record.get(proof);
        return Optional.of(proof);
    }

    void keep(TowerTask task, byte[] proof) throws IOException {
        write(
                offset(task),
                ByteBuffer.allocate(recordBytes(task))
                        .put(task.tip().toBytes())
                        .putChar((char) proof.length)
                        .put(proof)
                        .array());
        dropCheckpoint();
    }

    Optional<byte[]> checkpoint() throws IOException {
        if (!Files.exists(checkpoint)) {
            return Optional.empty();
        }
        // Files.readAllBytes would leave a native buffer of the file's size with this thread.
        try (InputStream in = new FileInputStream(checkpoint.toFile())) {
            return Optional.of(in.readAllBytes());
        }
    }

    void keepCheckpoint(List<byte[]> parts) throws IOException {
        AtomicFile.Content content = out -> {
            for (byte[] part : parts) {
                out.write(part);
            }
        };
        AtomicFile.replace(checkpoint, content, AtomicFile.OWNER_ONLY);
    }

    void dropCheckpoint() throws IOException {
        Files.deleteIfExists(checkpoint);
    }

    private static int recordBytes(TowerTask task) {
        return RECORD_HEADER_BYTES + 2 * task.statement().discriminant().bits() / Byte.SIZE;
    }

    private static long offset(TowerTask task) {
        return FORMAT.length + (task.height() - 1) * recordBytes(task);
    }

    /** Bytes past the end of the file read as zeros. */
    private byte[] read(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        proofs.seek(offset);
        proofs.readFully(bytes, 0, Math.clamp(proofs.length() - offset, 0, length));
        return bytes;
    }

    private void write(long offset, byte[] bytes) throws IOException {
        proofs.seek(offset);
        proofs.write(bytes);
    }

    @Override
    public void close() throws IOException {
        proofs.close();
    }
}
