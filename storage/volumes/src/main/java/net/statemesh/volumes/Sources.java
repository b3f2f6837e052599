// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.machine.DnsNames;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.backup.Bucket;
import net.statemesh.volumes.backup.Repository;
import net.statemesh.volumes.source.Source;
import net.statemesh.volumes.source.Storage;

/** Opens what the volumes of a project may be filled from, with the keys that it takes. */
record Sources(ZoneObjects objects, Storage storage, Bucket.Opener buckets) {
    /** @param exact names it for good, where the claim said "the newest" */
    record Opened(String exact, Source source) {}

    /** See {@link VolumeNames#SOURCE}. */
    Opened open(String project, String text) throws IOException, InterruptedException {
        String[] parts = (text + "#").split("#", -1);
        if (parts[0].contains("/")) {
            Repository repository = repository(project, parts[0], false);
            try {
                String name = repository.find(parts[1]);
                return new Opened(parts[0] + "#" + name, repository.source(name, repository::close));
            } catch (IOException | RuntimeException e) {
                repository.close();
                throw e;
            }
        }
        if (objects.volume(project, parts[0])
                .filter(_ -> DnsNames.isLabel(parts[1]))
                .isEmpty()) {
            throw new IOException("its source '" + text + "' is no snapshot of a volume of this project");
        }
        return new Opened(
                text,
                storage.snapshot(parts[0], parts[1], key(parts[0]))
                        .orElseThrow(() -> new IOException("its source has no snapshot '" + parts[1] + "'")));
    }

    Repository repository(String project, String url, boolean mayBegin) throws IOException {
        byte[] json = objects.secret(project, BackupAccess.SECRET, BackupAccess.keyOf(url))
                .orElseThrow(
                        () -> new IOException(
                                "the project has no key for " + url
                                        + ": give the command again with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and STATEMESH_BACKUP_PASSPHRASE set"));
        BackupAccess access = Json.read(json, BackupAccess.class);
        return Repository.open(buckets.open(url, access), access.passphrase(), mayBegin);
    }

    String key(String volume) throws IOException {
        return findKey(volume)
                .orElseThrow(() -> new IOException("the Secret " + VolumeNames.KEY_NAMESPACE + "/" + volume
                        + " with its key is gone: put it back, or restore a backup"));
    }

    /** For a volume that is not made yet. */
    String keyOrNew(String volume) throws IOException {
        if (findKey(volume).isEmpty()) {
            objects.client
                    .resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(VolumeNames.KEY_NAMESPACE)
                            .withName(volume)
                            .endMetadata()
                            .withImmutable(true)
                            .addToStringData(CsiDriver.KEY, VolumeKey.generate())
                            .build())
                    .create();
        }
        return key(volume);
    }

    private Optional<String> findKey(String volume) {
        return objects.secret(VolumeNames.KEY_NAMESPACE, volume, CsiDriver.KEY)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}
