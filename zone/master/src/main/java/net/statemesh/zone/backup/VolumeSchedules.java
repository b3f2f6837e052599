// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.ZoneBackups;
import net.statemesh.machine.Json;
import net.statemesh.zone.install.ServicePermissions;
import net.statemesh.zone.managed.ManagedServers;
import org.jspecify.annotations.Nullable;

/**
 * Gives the volumes of one project a Bucket, its credentials and a schedule, as {@code volumes backup} does for a
 * customer's bucket. It leaves a volume alone whose owner has chosen another folder or has stopped the backups.
 */
record VolumeSchedules(KubernetesClient client, String project, List<Bucket> buckets) {
    /** Annotations of a Volume: the folder and the retention that the master has set. */
    private static final String FOLDER = ApiGroup.GROUP + "/default-backup-url";

    private static final String KEEP = ApiGroup.GROUP + "/default-backup-keep";

    private static final int PASSPHRASE_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns why the volume cannot get backups. */
    Optional<String> apply(BackupRequest request) {
        // This also gives the master its permissions in the project.
        Secret passphrase = ServicePermissions.secret(client, project, request.bucket());
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(project)
                .withName(request.claim())
                .get();
        if (claim == null || claim.getSpec().getVolumeName() == null) {
            return Optional.empty();
        }
        Volume volume = client.resources(Volume.class)
                .inNamespace(project)
                .withName(claim.getSpec().getVolumeName())
                .get();
        if (volume == null) {
            return Optional.of("It belongs to another storage driver.").filter(_ -> request.keep() > 0);
        }
        Map<String, String> applied = ObjectMetadata.annotations(volume);
        VolumeSpec.Backup present = volume.getSpec().backup();
        boolean hasRetention = Integer.toString(request.keep()).equals(applied.get(KEEP));
        boolean isOwnersChoice = present == null ? hasRetention : !present.url().equals(applied.get(FOLDER));
        if (isOwnersChoice) {
            return Optional.empty();
        }
        if (request.keep() == 0) {
            schedule(volume, null, 0);
            return Optional.empty();
        }
        Bucket bucket = buckets.stream()
                .filter(each -> each.name().equals(request.bucket()))
                .findFirst()
                .orElse(null);
        if (Stream.of(bucket, passphrase)
                .anyMatch(part -> part != null && !ObjectMetadata.labels(part).containsKey(Labels.VOLUME_BACKUPS))) {
            return Optional.of("The project has its own bucket or Secret named " + request.bucket() + ".");
        }
        try {
            if (bucket == null) {
                create(request);
                return Optional.empty();
            }
            String url = bucket.state().url();
            if (bucket.state().phase() != BucketStatus.Phase.READY || url == null) {
                return present == null ? ZoneBackups.obstacle(bucket) : Optional.empty();
            }
            storeAccess(bucket, url, passphrase(request, passphrase, url));
            if (present == null || !hasRetention || !present.url().equals(url)) {
                schedule(volume, url, request.keep());
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(ManagedServers.refusalIn(e));
        }
    }

    private void create(BackupRequest request) {
        Bucket bucket = new Bucket();
        bucket.setMetadata(ObjectMetadata.named(project, request.bucket())
                .edit()
                .addToLabels(request.labels())
                .build());
        bucket.setSpec(new BucketSpec(null, null, false, false, false, List.of(BucketKey.DEFAULT), false));
        client.resource(bucket).create();
    }

    /** The Secret outlives the bucket, which can be brought back. If it was deleted, the folder's credentials still have the passphrase. */
    private String passphrase(BackupRequest request, @Nullable Secret present, String url) {
        String passphrase = SecretData.entry(present, DatabaseSecret.PASSPHRASE);
        if (passphrase.isEmpty()) {
            String access = SecretData.entry(
                    ServicePermissions.secret(client, project, BackupAccess.SECRET), BackupAccess.keyOf(url));
            passphrase = Json.treeOrMissing(access).path("passphrase").asText(newPassphrase());
        }
        put(present, request.bucket(), DatabaseSecret.PASSPHRASE, passphrase, request.labels(), request.annotations());
        return passphrase;
    }

    /** Follows a rotation of the key. */
    private void storeAccess(Bucket bucket, String url, String passphrase) {
        Secret key =
                ServicePermissions.secret(client, project, BucketSecret.name(bucket.name(), BucketKey.DEFAULT.name()));
        BackupAccess access = new BackupAccess(
                SecretData.entry(key, BucketSecret.REGION),
                SecretData.entry(key, BucketSecret.ACCESS_KEY_ID),
                SecretData.entry(key, BucketSecret.SECRET_ACCESS_KEY),
                passphrase);
        put(
                ServicePermissions.secret(client, project, BackupAccess.SECRET),
                BackupAccess.SECRET,
                BackupAccess.keyOf(url),
                Json.text(access),
                Map.of(),
                Map.of());
    }

    private void put(
            @Nullable Secret present,
            String name,
            String key,
            String value,
            Map<String, String> labels,
            Map<String, String> annotations) {
        SecretBuilder base = present == null
                ? new SecretBuilder().withMetadata(ObjectMetadata.named(project, name))
                : present.edit();
        Secret wanted = base.editMetadata()
                .addToLabels(labels)
                .addToAnnotations(annotations)
                .endMetadata()
                .addToData(SecretData.encode(Map.of(key, value)))
                .build();
        if (present == null) {
            client.resource(wanted).create();
        } else if (!wanted.equals(present)) {
            client.resource(wanted).update();
        }
    }

    /** The resource version keeps a folder that the owner has just chosen. */
    private void schedule(Volume volume, @Nullable String url, int keep) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("resourceVersion", volume.getMetadata().getResourceVersion())
                .putObject("annotations")
                .put(FOLDER, url)
                .put(KEEP, Integer.toString(keep));
        patch.putObject("spec")
                .set(
                        "backup",
                        url == null
                                ? patch.nullNode()
                                : Json.object().put("url", url).put("keep", keep));
        client.resource(volume).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    private static String newPassphrase() {
        byte[] bytes = new byte[PASSPHRASE_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
