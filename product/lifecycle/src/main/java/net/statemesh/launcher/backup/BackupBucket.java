// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.s3.S3Access;
import net.statemesh.s3.S3Connection;
import net.statemesh.s3.S3Folder;
import net.statemesh.s3.S3Upload;

/** A folder of zone backups in an S3 bucket. Only administrators name it, so it may have a private address. */
public final class BackupBucket implements AutoCloseable {
    private static final int MAX_OBJECTS = 100_000;

    private final String url;
    private final S3Folder folder;

    @FunctionalInterface
    interface Writer {
        void writeTo(OutputStream out) throws IOException;
    }

    public BackupBucket(String url, BackupAccess access) {
        this.url = url;
        try {
            folder = new S3Folder(
                    "backup folder",
                    url,
                    new S3Access(
                            access.region(),
                            access.accessKey(),
                            access.secretKey(),
                            access.sessionToken(),
                            access.caBundle(),
                            access.virtualHosted()),
                    true,
                    new S3Connection());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    public String url() {
        return url;
    }

    /** Throws unless the credentials allow all requests that backups and their retention make. */
    void check() {
        String name = "statemesh-check-" + UUID.randomUUID();
        byte[] content = name.getBytes(StandardCharsets.UTF_8);
        try {
            upload(name, out -> out.write(content));
            try (Closeable _ = () -> folder.delete(name);
                    InputStream stored =
                            Channels.newInputStream(source(name).opener().open())) {
                if (!Arrays.equals(content, stored.readNBytes(content.length + 1))) {
                    throw new IOException("the store at " + url + " does not return what was written");
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Uploads a backup, and marks it if the verifier accepts what the store returns. Otherwise it is deleted. */
    BackupManifest publish(String name, Writer writer, Function<BackupSource, BackupManifest> verifier)
            throws IOException {
        if (objects(name).containsKey(name)) {
            throw new IOException(name + " exists already");
        }
        upload(name, writer);
        BackupManifest manifest;
        try {
            manifest = verifier.apply(source(name));
        } catch (StateMeshException e) {
            try (Closeable _ = () -> folder.delete(name)) {
                throw e;
            }
        }
        folder.put(name + StoredBackup.MARK, manifest.createdAt().getBytes(StandardCharsets.UTF_8));
        return manifest;
    }

    private void upload(String name, Writer writer) throws IOException {
        try (S3Upload upload = folder.upload(name)) {
            writer.writeTo(upload.content());
            upload.complete();
        }
    }

    /** Deletes nothing unless the store lists {@code newest} as verified. */
    void prune(String newest, int keep, Instant now) {
        List<StoredBackup> all = list();
        try {
            for (StoredBackup old : all.stream()
                    .filter(backup -> backup.name().equals(newest))
                    .flatMap(backup -> backup.supersedes(all, keep, now).stream())
                    .toList()) {
                folder.delete(old.name());
                folder.delete(old.name() + StoredBackup.MARK);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns the backups, newest first. */
    public List<StoredBackup> list() {
        return StoredBackup.among(objects(""));
    }

    /** Returns the newest verified backup, or throws if the folder has those of several zones. */
    public BackupSource latest() {
        List<StoredBackup> verified =
                list().stream().filter(StoredBackup::verified).toList();
        long zones = verified.stream().map(StoredBackup::zone).distinct().count();
        if (zones != 1) {
            throw notFound(
                    zones == 0
                            ? "no verified zone backup"
                            : "the backups of " + zones + " zones, so add the name of one backup to the URL");
        }
        return source(verified.getFirst().name());
    }

    public BackupSource source(String name) {
        Long sizeBytes = objects(name).get(name);
        if (sizeBytes == null) {
            throw notFound("no object " + name);
        }
        return new BackupSource(url + "/" + name, () -> folder.download(name, sizeBytes));
    }

    private Map<String, Long> objects(String prefix) {
        Map<String, Long> sizes = new HashMap<>();
        try {
            folder.list(prefix, true, object -> {
                sizes.put(prefix + object.name(), object.sizeBytes());
                return sizes.size() <= MAX_OBJECTS;
            });
            if (sizes.size() > MAX_OBJECTS) {
                throw new IOException(
                        url + " has more than " + MAX_OBJECTS + " objects: give the backups their own folder");
            }
            return sizes;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private StateMeshException notFound(String content) {
        return new StateMeshException(
                ZoneBackupErrors.BUCKET, url + " has " + content + ".", "statemesh zone restore " + url + " --list");
    }

    static StateMeshException failure(IOException cause) {
        return new StateMeshException(ZoneBackupErrors.BUCKET, cause.getMessage() + ".", List.of(), List.of(), cause);
    }

    @Override
    public void close() {
        folder.close();
    }
}
