// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;
import net.statemesh.validator.core.SigningLog;

/**
 * A {@link SigningLog} as a file: the format's name, then {@code u32 length, u32 CRC-32C of the length, event, u32
 * CRC-32C} for each event. It is not thread-safe, and holds a lock file until it is closed.
 */
public final class SigningLogFile implements SigningLog, AutoCloseable {
    private static final byte[] FORMAT = "statemesh-signed-events 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int FRAME_BYTES = 3 * Integer.BYTES;
    private static final int GENESIS_DIGITS = 8;

    private final Path file;
    private final Closeable lock;
    private final List<Bytes> events;
    private final ExecutorService flusher = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("chain-signing-log").daemon().factory());
    private FileChannel out;

    private SigningLogFile(Path file, Closeable lock) throws IOException {
        this.file = file;
        this.lock = lock;
        events = Files.notExists(file) ? new ArrayList<>() : read(file);
        out = rewrite(file, events);
    }

    /** One key may sign on several chains, so the name has the start of the genesis hash. */
    public static Path beside(Path key, Word genesis) {
        return key.resolveSibling(
                key.getFileName() + "." + genesis.toString().substring(2, 2 + GENESIS_DIGITS) + ".signed");
    }

    /** Opens or creates the record. It fails if the record is damaged or another node uses it. */
    static SigningLogFile open(Path file) throws IOException {
        Closeable lock = LockFile.take(
                file.resolveSibling(file.getFileName() + ".lock"),
                () -> new UnusableSigningLogException(
                        file,
                        "another node on this machine signs with the same key",
                        "stop that node, or give this one its own validatorKey"));
        try {
            return new SigningLogFile(file, lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** A power failure can leave the last entry incomplete. Its event was not sent. */
    private static List<Bytes> read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (!Arrays.equals(Arrays.copyOf(bytes, FORMAT.length), FORMAT)) {
            throw damaged(file, 0);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Bytes> events = new ArrayList<>();
        int at = FORMAT.length;
        while (bytes.length - at >= FRAME_BYTES
                && IntStream.range(at, bytes.length).anyMatch(i -> bytes[i] != 0)) {
            int length = in.getInt(at);
            if (length < 0 || in.getInt(at + Integer.BYTES) != checksum(bytes, at, Integer.BYTES)) {
                throw damaged(file, at);
            }
            int start = at + 2 * Integer.BYTES;
            int following = bytes.length - at - FRAME_BYTES - length;
            if (following < 0 || in.getInt(start + length) != checksum(bytes, start, length)) {
                if (following > 0) {
                    throw damaged(file, at);
                }
                break;
            }
            events.add(Bytes.wrap(Arrays.copyOfRange(bytes, start, start + length)));
            at += FRAME_BYTES + length;
        }
        return events;
    }

    private static FileChannel rewrite(Path file, List<Bytes> events) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(FORMAT);
        events.forEach(event -> content.writeBytes(entry(event)));
        AtomicFile.replace(file, content.toByteArray(), AtomicFile.OWNER_ONLY);
        return FileChannel.open(file, StandardOpenOption.APPEND);
    }

    private static byte[] entry(Bytes event) {
        byte[] entry = new byte[FRAME_BYTES + event.size()];
        ByteBuffer.wrap(entry)
                .putInt(event.size())
                .putInt(checksum(entry, 0, Integer.BYTES))
                .put(event.shared())
                .putInt(checksum(event.shared(), 0, event.size()));
        return entry;
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    @Override
    public List<Bytes> events() {
        return List.copyOf(events);
    }

    @Override
    public void append(Bytes event, Runnable meanwhile) {
        ByteBuffer entry = ByteBuffer.wrap(entry(event));
        while (entry.hasRemaining()) {
            write(() -> out.write(entry));
        }
        events.add(event);
        CompletableFuture<Void> flushed = CompletableFuture.runAsync(() -> write(() -> out.force(false)), flusher);
        meanwhile.run();
        flushed.join();
    }

    @Override
    public void dropOldest(int count) {
        events.subList(0, count).clear();
        write(() -> {
            out.close();
            out = rewrite(file, events);
        });
    }

    private interface Write {
        void run() throws IOException;
    }

    private void write(Write write) {
        try {
            write.run();
        } catch (IOException e) {
            throw new UncheckedIOException("the slashing-protection record " + file + " cannot be written", e);
        }
    }

    private static IOException damaged(Path file, int offset) {
        return new UnusableSigningLogException(
                file,
                "it is damaged at byte " + offset + ", or a newer release wrote it",
                "sync the node without validatorKey, then delete the record (docs/chain/recovery.md)");
    }

    @Override
    public String toString() {
        return file.toString();
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            flusher.close();
            out.close();
        }
    }
}
