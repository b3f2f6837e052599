// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.DnsNames;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.backup.Bucket;
import net.statemesh.volumes.backup.Repository;
import net.statemesh.volumes.source.Source;
import net.statemesh.volumes.source.Storage;

/** Opens the snapshots and backups that a project's volumes may be restored from, and finds the keys for them. */
record Sources(ZoneObjects objects, Storage storage, Bucket.Opener buckets) {
    /**
     * An open snapshot or backup. {@link Repository.Choice} describes the last three components.
     *
     * @param exact names the source permanently, also where the claim asked for the newest backup
     */
    record Opened(String exact, Source source, String storageClass, int keep, String warning) {}

    /**
     * Opens the source of a claim. The caller must close it.
     *
     * @param text see {@link VolumeNames#SOURCE}
     * @param volume see {@link VolumeNames#SOURCE_VOLUME}; may be empty
     */
    Opened open(String project, String claim, String text, String volume) throws IOException, InterruptedException {
        String[] parts = (text + "#").split("#", -1);
        if (parts[0].contains("/")) {
            String url = parts[0];
            Repository repository = repository(
                    project,
                    url,
                    objects.secret(project, BackupAccess.RESTORE_SECRET, BackupAccess.restoreKeyOf(claim, url))
                            .or(() -> storedAccess(project, url)),
                    false);
            try {
                Repository.Choice choice = repository.choose(parts[1], volume, claim);
                return new Opened(
                        url + "#" + choice.name(),
                        repository.source(choice.name(), repository::close),
                        choice.storageClass(),
                        choice.keep(),
                        choice.warning());
            } catch (IOException | RuntimeException e) {
                repository.close();
                throw e;
            }
        }
        if (objects.volume(project, parts[0])
                .filter(_ -> DnsNames.isLabel(parts[1]))
                .isEmpty()) {
            throw new IOException("its source '" + text + "' is not a snapshot of a volume of this project");
        }
        return new Opened(
                text,
                storage.snapshot(parts[0], parts[1], key(parts[0]))
                        .orElseThrow(() -> new IOException("its source has no snapshot '" + parts[1] + "'")),
                "",
                0,
                "");
    }

    /** Opens a folder for writing backups. */
    Repository repository(String project, String url) throws IOException {
        return repository(project, url, storedAccess(project, url), true);
    }

    private Optional<byte[]> storedAccess(String project, String url) {
        return objects.secret(project, BackupAccess.SECRET, BackupAccess.keyOf(url));
    }

    private Repository repository(String project, String url, Optional<byte[]> credentials, boolean mayBegin)
            throws IOException {
        byte[] json = credentials.orElseThrow(
                () -> new IOException(
                        "the project has no credentials for " + url
                                + ": run the command again with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and STATEMESH_BACKUP_PASSPHRASE set"));
        BackupAccess access;
        try {
            access = Json.read(json, BackupAccess.class);
        } catch (UncheckedIOException _) {
            // The parser's message would quote the credentials.
            throw new IOException("the stored credentials for " + url + " are not valid JSON: set them again");
        }
        return Repository.open(
                ZoneFolder.open(objects.client, project, url, access, buckets), access.passphrase(), mayBegin);
    }

    String key(String volume) throws IOException {
        return findKey(volume)
                .orElseThrow(() -> new IOException("the Secret " + VolumeNames.KEY_NAMESPACE + "/" + volume
                        + " with the volume's encryption key is missing: recreate the Secret, or restore a backup"));
    }

    /** Throws unless the volume's Secret has its key. It asks the API server only if the cache says otherwise. */
    void requireKey(VolumeState state) throws IOException {
        if (!objects.hasKey(state) && !new VolumeKey(key(state.id())).check().equals(state.keyCheck())) {
            throw new IOException("the Secret " + VolumeNames.KEY_NAMESPACE + "/" + state.id()
                    + " has another key than the one that encrypts the volume: put that one back, or restore a backup");
        }
    }

    /** Creates the key if it is missing. Use only for a new volume. */
    String keyOrNew(String volume) throws IOException {
        if (findKey(volume).isEmpty()) {
            storeKey(volume, VolumeKey.generate());
        }
        return key(volume);
    }

    void storeKey(String volume, String key) {
        objects.client
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(VolumeNames.KEY_NAMESPACE)
                        .withName(volume)
                        .endMetadata()
                        .withImmutable(true)
                        .addToStringData(CsiDriver.KEY, key)
                        .build())
                .create();
    }

    Optional<String> findKey(String volume) {
        return objects.secret(VolumeNames.KEY_NAMESPACE, volume, CsiDriver.KEY)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}
