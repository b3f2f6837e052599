// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.attest;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Json;

/**
 * Stores transfers as records of a fixed size. They count only once the progress file, which is replaced atomically,
 * includes them.
 */
public final class FileTransferStore implements TransferStore, AutoCloseable {
    private static final int VERSION = 1;
    private static final int CHECKED_BYTES = Address.BYTES + Long.BYTES + Word.BYTES;
    private static final int RECORD_BYTES = CHECKED_BYTES + Integer.BYTES;

    record Saved(int version, Route.End source, Progress progress) {}

    private final Path progressFile;
    private final Path haltFile;
    private final Route.End source;
    private final RandomAccessFile records;
    private Progress progress = Progress.NONE;

    public FileTransferStore(Path folder, Route.End source) throws IOException {
        this.source = source;
        progressFile = folder.resolve("progress.json");
        haltFile = folder.resolve("halted");
        if (Files.exists(progressFile)) {
            Saved saved = Json.read(progressFile, Saved.class);
            if (saved.version() != VERSION || !saved.source().equals(source)) {
                throw PaymentErrors.error(
                        BridgeErrors.STOPPED,
                        "The folder '" + folder + "' belongs to another route or a newer release.",
                        "use an empty folder");
            }
            progress = saved.progress();
        }
        AtomicFile.makeFolder(folder);
        records = new RandomAccessFile(folder.resolve("transfers").toFile(), "rw");
        if (records.getChannel().tryLock() == null) {
            records.close();
            throw PaymentErrors.error(BridgeErrors.STOPPED, "Another attester uses the folder '" + folder + "'.");
        }
        AtomicFile.removeDrafts(folder);
    }

    @Override
    public synchronized Progress progress() {
        return progress;
    }

    @Override
    public synchronized Transfer get(long id) {
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
        try {
            records.seek(id * RECORD_BYTES);
            records.readFully(record.array());
            if (record.getInt(CHECKED_BYTES) != checksum(record)) {
                throw new IOException("the checksum is wrong");
            }
        } catch (IOException e) {
            throw new StateMeshException(
                    BridgeErrors.STOPPED,
                    "The stored transfer " + id + " is damaged.",
                    List.of(e.toString()),
                    List.of("empty the attester's folder and restart it"),
                    e);
        }
        return new Transfer(
                id,
                Address.read(record.array(), 0),
                record.getLong(Address.BYTES),
                Word.read(record.array(), Address.BYTES + Long.BYTES));
    }

    @Override
    public synchronized void append(List<Transfer> transfers, Progress next) {
        try {
            for (Transfer transfer : transfers) {
                ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES)
                        .put(transfer.recipient().toBytes())
                        .putLong(transfer.amountMicros())
                        .put(transfer.zone().toBytes());
                records.seek(transfer.id() * RECORD_BYTES);
                records.write(record.putInt(checksum(record)).array());
            }
            records.getFD().sync();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Json.write(progressFile, new Saved(VERSION, source, next));
        progress = next;
    }

    @Override
    public void halt(String reason) {
        Json.write(haltFile, reason);
    }

    @Override
    public Optional<String> haltReason() {
        return Files.notExists(haltFile) ? Optional.empty() : Optional.of(Json.read(haltFile, String.class));
    }

    private static int checksum(ByteBuffer record) {
        CRC32C crc = new CRC32C();
        crc.update(record.slice(0, CHECKED_BYTES));
        return (int) crc.getValue();
    }

    @Override
    public synchronized void close() throws IOException {
        records.close();
    }
}
