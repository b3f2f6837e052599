// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.BillingConfig;
import net.statemesh.machine.Json;
import net.statemesh.s3.S3Failure;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** The file of a zone backup: a gzipped tar archive, encrypted with a passphrase in the age v1 format. */
final class Archive {
    static final String MANIFEST = "statemesh-backup.json";

    private static final String LEDGER = "billing/" + BillingConfig.DUMP;
    private static final int MAX_MANIFEST_BYTES = 8 << 20;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Adds a file under a name that is relative to the zone's folder. */
    @FunctionalInterface
    interface Entries {
        void add(String name, Path file) throws IOException;
    }

    /** Adds all files of a backup. */
    @FunctionalInterface
    interface Content {
        void addTo(Entries entries) throws IOException;
    }

    /** Receives a file. It is authentic only once {@link #read} has returned. */
    @FunctionalInterface
    interface Receiver {
        void receive(String name, InputStream content) throws IOException;
    }

    private final PassphraseRecipient recipient;

    Archive(String passphrase, int workFactor) {
        recipient = new PassphraseRecipient(passphrase, workFactor);
    }

    void write(OutputStream file, BackupManifest manifest, Content content) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(compressing(encrypting(file)), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            byte[] json = Json.tolerant().writeValueAsBytes(manifest);
            put(tar, MANIFEST, json.length, new ByteArrayInputStream(json));
            content.addTo((name, path) -> {
                try (FileChannel source = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
                    put(tar, name, source.size(), Channels.newInputStream(source));
                }
            });
        }
    }

    private static void put(TarArchiveOutputStream tar, String name, long sizeBytes, InputStream content)
            throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(sizeBytes);
        entry.setMode(0100600);
        tar.putArchiveEntry(entry);
        content.transferTo(tar);
        tar.closeArchiveEntry();
    }

    private OutputStream encrypting(OutputStream file) throws IOException {
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(Channels.newChannel(file), List.of(recipient)));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt: " + e.getMessage(), e);
        }
    }

    private static OutputStream compressing(OutputStream encrypted) throws IOException {
        GzipParameters fastest = new GzipParameters();
        fastest.setCompressionLevel(Deflater.BEST_SPEED);
        fastest.setBufferSize(BUFFER_BYTES);
        return new GzipCompressorOutputStream(encrypted, fastest);
    }

    /**
     * Reads the whole file, and throws {@link ZoneBackupErrors#UNREADABLE} unless it is a complete and unchanged backup.
     *
     * @throws UncheckedIOException where the receiver throws one
     */
    BackupManifest read(BackupSource source, Receiver receiver) {
        String file = source.location();
        try (ReadableByteChannel channel = source.opener().open();
                InputStream decrypted = decrypting(file, channel);
                InputStream unpacked = new GZIPInputStream(decrypted, BUFFER_BYTES);
                TarArchiveInputStream tar = new TarArchiveInputStream(unpacked, "UTF-8")) {
            BackupManifest manifest = manifest(file, tar);
            Set<String> missing =
                    new TreeSet<>(manifest.ofControlMachine() ? ControlContents.REQUIRED : BackupContents.REQUIRED);
            Predicate<String> allowed =
                    manifest.ofControlMachine() ? ControlContents::isAllowed : BackupContents::isAllowed;
            boolean hasLedger = false;
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getLinkFlag() != TarConstants.LF_NORMAL || !allowed.test(entry.getName())) {
                    throw new IOException("'" + entry.getName() + "' is not a file of a zone backup");
                }
                missing.remove(entry.getName());
                hasLedger |= entry.getName().equals(LEDGER);
                receiver.receive(entry.getName(), tar);
            }
            // the end of the stream proves that nothing was cut off
            unpacked.transferTo(OutputStream.nullOutputStream());
            decrypted.transferTo(OutputStream.nullOutputStream());
            if (!missing.isEmpty()) {
                throw new IOException("it lacks " + String.join(", ", missing));
            }
            return manifest.withLedger(hasLedger);
        } catch (S3Failure e) {
            throw BackupBucket.failure(e);
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw unreadable(
                    file + " does not exist or cannot be read.", e.toString(), "check the path and its permissions");
        } catch (IOException e) {
            throw unreadable(
                    file + " is damaged or incomplete.",
                    String.valueOf(e.getMessage()),
                    "use another copy of the backup");
        }
    }

    BackupManifest read(Path file, Receiver receiver) {
        return read(BackupSource.of(file), receiver);
    }

    private InputStream decrypting(String file, ReadableByteChannel channel) throws IOException {
        try {
            return Channels.newInputStream(
                    new StandardDecryptingChannelFactory().newDecryptingChannel(channel, List.of(recipient)));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw unreadable(
                    file + " cannot be decrypted: the passphrase is wrong, or the file is not a zone backup.",
                    e.toString(),
                    "give the passphrase and a file of statemesh zone backup");
        }
    }

    private static BackupManifest manifest(String file, TarArchiveInputStream tar) throws IOException {
        TarArchiveEntry first = tar.getNextEntry();
        if (first == null || !first.getName().equals(MANIFEST) || first.getSize() > MAX_MANIFEST_BYTES) {
            throw new IOException("it does not begin with " + MANIFEST);
        }
        JsonNode json = Json.tolerant().readTree(tar.readAllBytes());
        if (!List.of(BackupManifest.FORMAT, BackupManifest.CONTROL_FORMAT)
                .contains(json.path("format").asInt())) {
            throw unreadable(
                    file + " has format " + json.path("format") + ", and this StateMesh reads formats up to "
                            + BackupManifest.CONTROL_FORMAT + ".",
                    "it was written by another version of StateMesh",
                    "restore it with that version or a later one");
        }
        return Json.tolerant().treeToValue(json, BackupManifest.class);
    }

    private static StateMeshException unreadable(String sentence, String evidence, String next) {
        return new StateMeshException(ZoneBackupErrors.UNREADABLE, sentence, List.of(evidence), List.of(next));
    }
}
