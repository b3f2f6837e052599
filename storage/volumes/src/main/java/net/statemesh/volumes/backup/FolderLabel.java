// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.storage.wire.Json;

/**
 * The only unencrypted object of a backup folder. No backup can be read without its salt, so the folder holds it twice.
 */
record FolderLabel(int format, String salt, String check) {
    private static final int FORMAT = 1;
    private static final String NAME = "statemesh.json";
    private static final List<String> PLACES = List.of(NAME, BackupFolder.DUPLICATES + NAME);
    private static final int SALT_BYTES = 16;
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern SALT = Pattern.compile("\\p{XDigit}{" + 2 * SALT_BYTES + "}");

    /**
     * Derives the folder's key. A writer also initializes an empty folder, and repairs one instance of the label from
     * the other.
     */
    static BackupKey unlock(Bucket bucket, String passphrase, boolean isWriter) throws IOException {
        boolean exists = false;
        boolean isReadable = false;
        for (String place : PLACES) {
            Optional<byte[]> stored = bucket.get(place, MAX_BYTES);
            Optional<FolderLabel> label = stored.flatMap(FolderLabel::parse);
            exists |= stored.isPresent();
            isReadable |= label.isPresent();
            Optional<BackupKey> key = label.isPresent() ? label.get().key(passphrase) : Optional.empty();
            if (key.isPresent()) {
                if (isWriter) {
                    store(bucket, stored.orElseThrow());
                }
                return key.get();
            }
        }
        if (isReadable) {
            throw new IOException(
                    "the passphrase does not decrypt these backups: set STATEMESH_BACKUP_PASSPHRASE to the one that they were made with");
        }
        if (isWriter
                && bucket.list(BackupFolder.INDEXES).isEmpty()
                && bucket.list(BackupFolder.EXTENTS).isEmpty()) {
            return initialize(bucket, passphrase);
        }
        throw new IOException("the folder has no " + (exists ? "valid " : "") + NAME + ": name "
                + (isWriter ? "an empty one" : "the folder that the backups were written to"));
    }

    private static BackupKey initialize(Bucket bucket, String passphrase) throws IOException {
        byte[] salt = BackupKey.random(SALT_BYTES);
        BackupKey key = new BackupKey(passphrase, salt);
        store(bucket, Json.bytes(new FolderLabel(FORMAT, HexFormat.of().formatHex(salt), key.nameOf(salt))));
        return key;
    }

    private static void store(Bucket bucket, byte[] label) throws IOException {
        for (String place : PLACES) {
            if (bucket.get(place, MAX_BYTES)
                    .filter(stored -> Arrays.equals(stored, label))
                    .isEmpty()) {
                bucket.put(place, label);
            }
        }
    }

    private static Optional<FolderLabel> parse(byte[] json) {
        try {
            return Optional.ofNullable(Json.read(json, FolderLabel.class))
                    .filter(label -> label.format > FORMAT
                            || (label.format == FORMAT
                                    && SALT.matcher(String.valueOf(label.salt)).matches()));
        } catch (UncheckedIOException _) {
            return Optional.empty();
        }
    }

    private Optional<BackupKey> key(String passphrase) throws IOException {
        if (format != FORMAT) {
            throw new IOException("the backups have format " + format + ", and this version of StateMesh reads format "
                    + FORMAT + ": install a newer version");
        }
        byte[] bytes = HexFormat.of().parseHex(salt);
        return Optional.of(new BackupKey(passphrase, bytes))
                .filter(key -> key.nameOf(bytes).equals(check));
    }
}
