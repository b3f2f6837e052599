// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.deleted;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.SecretData;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.project.Suspension;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.install.ServicePermissions;
import net.statemesh.zone.managed.ManagedServers;
import net.statemesh.zone.plan.bucket.Obstacle;
import org.jspecify.annotations.Nullable;

/**
 * One pass of bringing a deleted store back: its volume, its bucket and its passphrase, and last its resource with the
 * former status, from which its controller carries on as after the loss of its pods and keys. It overwrites nothing.
 */
final class Restoration {
    /** The owner must act before the store can return. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String sentence) {
            super(sentence);
        }

        String sentence() {
            return String.valueOf(getMessage());
        }
    }

    private final Retention retention;
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final DeletedStore deleted;
    private final DeletedStoreStatus status;
    private final String project;
    private final ObjectNode resource;
    private final @Nullable CustomResource<?, ?> namesake;

    Restoration(Retention retention, DeletedStore deleted) {
        this.retention = retention;
        this.client = retention.client();
        this.cache = retention.cache();
        this.deleted = deleted;
        this.status = deleted.getStatus();
        this.project = deleted.getMetadata().getNamespace();
        this.resource = SavedResource.tree(deleted);
        String key = new ObjectKey(project, status.name()).toString();
        this.namesake = switch (status.kind()) {
            case BUCKET -> cache.buckets().getIndexer().getByKey(key);
            case FILE_SYSTEM -> cache.fileSystems().getIndexer().getByKey(key);
            case DATABASE -> cache.databases().getIndexer().getByKey(key);
        };
    }

    /** Whether the resource exists again, so that the restore must be completed. */
    boolean hasBegun() {
        return namesake != null && isRestoredFrom(namesake, deleted.name());
    }

    boolean isStillBeingDeleted() {
        return namesake != null && DeletedStore.nameOf(namesake).equals(deleted.name());
    }

    /** Does what can be done now. The DeletedStore disappears when the store is back. */
    void advance() throws Refused {
        try {
            if (!isStillBeingDeleted() && !waitsForBucketName()) {
                restore();
            }
        } catch (KubernetesClientException e) {
            throw new Refused("A change was refused: " + ManagedServers.refusalIn(e));
        }
    }

    /** The store's own bucket, or that of a deleted namesake, outlives its owner for a moment. */
    private boolean waitsForBucketName() {
        DeletedStoreStatus.Part part = status.bucket();
        return part != null
                && bucket(part.name()).filter(Bucket::isMarkedForDeletion).isPresent();
    }

    private void restore() throws Refused {
        if (!hasBegun()) {
            requireAdmissible();
        }
        Optional<Secret> passphrase = missingPassphrase();
        if (!claimVolume() || !restoreBucket()) {
            return;
        }
        passphrase.ifPresent(secret -> client.resource(secret).create());
        if (status.kind() == StoreKind.DATABASE && hasLostArchive()) {
            resource.withObjectProperty("status").remove("backups");
        }
        if (namesake == null) {
            resource.withObject("/metadata/annotations").put(DeletedStore.RESTORED_FROM, deleted.name());
            writeStatus(client.resource(
                            SavedResource.typed(deleted, resource.deepCopy().without("status")))
                    .create());
        } else if (namesake.getStatus() == null) {
            writeStatus(namesake);
        }
        retention.forget(deleted);
    }

    private void writeStatus(HasMetadata created) {
        ObjectNode changed = client.getKubernetesSerialization().convertValue(created, ObjectNode.class);
        client.resource(SavedResource.typed(deleted, changed.set("status", resource.get("status"))))
                .updateStatus();
    }

    private void requireAdmissible() throws Refused {
        if (Suspension.of(cache.projects().getIndexer().getByKey(project)).isPresent()) {
            throw new Refused(Obstacle.SUSPENDED.message());
        }
        if (namesake != null) {
            throw taken(status.kind().noun(), status.name());
        }
        DeletedStoreStatus.Part part = status.bucket();
        if (part != null
                && bucket(part.name())
                        .filter(bucket -> !isRestoredFrom(bucket, part.deletedStore()))
                        .isPresent()) {
            throw taken("bucket", part.name());
        }
        if (status.kind() == StoreKind.BUCKET
                && ConsistentIndex.read(cache.buckets().getIndexer(), Cache.NAMESPACE_INDEX, project)
                                .size()
                        >= Bucket.MAX_PER_PROJECT) {
            throw new Refused("A project can have " + Bucket.MAX_PER_PROJECT + " buckets. Delete one first.");
        }
        if (status.kind() == StoreKind.FILE_SYSTEM
                && !resource.at("/spec/bucket/existingObjects").asBoolean()) {
            List<Dependent> writers = new ZoneDependents(client, cache, project)
                    .read()
                    .ofFolder(status.name(), resource.at("/spec/bucket/url").textValue());
            if (!writers.isEmpty()) {
                throw new Refused("Its folder is in use by " + Dependent.summary(writers)
                        + ", and two file systems would delete each other's data.");
            }
        }
    }

    /** Returns the Secret that has to be created again. */
    private Optional<Secret> missingPassphrase() throws Refused {
        Secret saved = retention.savedSecret(deleted).orElse(null);
        if (saved == null) {
            return Optional.empty();
        }
        Secret present = secret(saved.getMetadata().getName());
        if (present != null
                && !SecretData.entry(present, FileSystemNames.PASSPHRASE)
                        .equals(SecretData.entry(saved, FileSystemNames.PASSPHRASE))) {
            throw taken("Secret", saved.getMetadata().getName());
        }
        return Optional.of(saved).filter(_ -> present == null);
    }

    /** Returns false while an earlier claim is being deleted. */
    private boolean claimVolume() throws Refused {
        DeletedStoreStatus.Claim former = status.claim();
        if (former == null) {
            return true;
        }
        PersistentVolumeClaim present = client.persistentVolumeClaims()
                .inNamespace(project)
                .withName(former.name())
                .get();
        if (present != null) {
            if (!present.isMarkedForDeletion()
                    && !former.volume().equals(present.getSpec().getVolumeName())) {
                throw taken("volume", former.name());
            }
            return !present.isMarkedForDeletion();
        }
        VolumeStatus renamed = retention.renamed(project, former).orElse(null);
        if (renamed != null && renamed.deletedAt().isEmpty()) {
            // A second claim would never be bound.
            throw new Refused("Its volume was restored as '" + renamed.claim() + "'. Delete that one first.");
        }
        if (retention.setPurge(project, former.volume(), false)) {
            client.resource(claim(former)).create();
        } else if (status.kind() == StoreKind.FILE_SYSTEM) {
            resource.withObjectProperty("spec").put("rebuild", true);
        } else {
            throw new Refused(
                    "Its volume " + former.name()
                            + " was purged, or its storage class keeps no deleted volumes. Only a backup can restore the data.");
        }
        return true;
    }

    private PersistentVolumeClaim claim(DeletedStoreStatus.Claim former) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(project)
                .withName(former.name())
                .withLabels(former.labels())
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(former.storageClass())
                .withVolumeName(former.volume())
                .withNewResources()
                .addToRequests("storage", Quantities.ofBytes(former.sizeBytes()))
                .endResources()
                .endSpec()
                .build();
    }

    /** Returns false until the store's own bucket serves again. A database can do without its backups. */
    private boolean restoreBucket() throws Refused {
        DeletedStoreStatus.Part part = status.bucket();
        if (part == null) {
            return true;
        }
        DeletedStore kept = retention.find(project, part.deletedStore()).orElse(null);
        if (kept != null && kept.getStatus() != null && kept.getStatus().phase() == DeletedStoreStatus.Phase.DELETED) {
            Restoration ofBucket = new Restoration(retention, kept);
            if (status.kind() == StoreKind.FILE_SYSTEM) {
                ofBucket.resource.withObject("/metadata/labels").put(FileSystemNames.LABEL, status.name());
            }
            ofBucket.advance();
            return false;
        }
        // A DeletedStore that has just disappeared may have left a Bucket that the cache does not have yet.
        Bucket bucket = client
                .resources(Bucket.class)
                .inNamespace(project)
                .withField("metadata.name", part.name())
                .list()
                .getItems()
                .stream()
                .findFirst()
                .orElse(null);
        if (bucket == null && status.kind() == StoreKind.FILE_SYSTEM) {
            throw new Refused("Its bucket '" + part.name() + "' was erased.");
        }
        return bucket == null || bucket.state().phase() == BucketStatus.Phase.READY;
    }

    /** Such a database starts a new archive, because it would wait for the old one forever. */
    private boolean hasLostArchive() {
        String archive = resource.at("/status/backups/archive").asText();
        return resource.at("/status/backups").hasNonNull("url")
                && (secret(archive) == null
                        || (!resource.at("/spec/backups").hasNonNull("bucket")
                                && bucket(archive)
                                        .filter(bucket -> !bucket.isMarkedForDeletion())
                                        .isEmpty()));
    }

    private static boolean isRestoredFrom(HasMetadata store, String deletedStore) {
        return deletedStore.equals(ObjectMetadata.annotations(store).get(DeletedStore.RESTORED_FROM));
    }

    private Optional<Bucket> bucket(String name) {
        return Optional.ofNullable(cache.buckets().getIndexer().getByKey(new ObjectKey(project, name).toString()));
    }

    private @Nullable Secret secret(String name) {
        return ServicePermissions.secret(client, project, name);
    }

    private static Refused taken(String kind, String name) {
        return new Refused("The project has another " + kind + " named '" + name + "'. Delete that one first.");
    }
}
