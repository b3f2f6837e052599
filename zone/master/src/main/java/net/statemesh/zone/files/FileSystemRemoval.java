// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.files;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.machine.Json;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.install.ServicePermissions;

/**
 * Hands a deleted file system over to a DeletedStore, and frees the names of its parts. The Secret of a customer's own
 * bucket stays, because it may have the only passphrase of data that the zone never erases.
 */
record FileSystemRemoval(Retention retention, FileSystem fileSystem) {
    /** Returns false while the metadata service, which still writes to the volume and the bucket, is stopping. */
    boolean advance(Dependents dependents) {
        KubernetesClient client = retention.client();
        ZoneCache cache = retention.cache();
        String project = fileSystem.getMetadata().getNamespace();
        String name = fileSystem.getMetadata().getName();
        ObjectKey service = new ObjectKey(project, FileSystemNames.service(name));
        Application application = cache.applications().getIndexer().getByKey(service.toString());
        if (application != null && isPart(application)) {
            ExactDeletion.delete(client, application);
            return false;
        }
        if (application == null && !cache.podsOfApplication(service).stream().allMatch(StatusConditions::isFinished)) {
            return false;
        }
        Secret keys = ServicePermissions.secret(client, project, FileSystemNames.keysSecret(name));
        PersistentVolumeClaim claim = fileSystem.getSpec().showsExistingObjects()
                ? null
                : client.persistentVolumeClaims()
                        .inNamespace(project)
                        .withName(FileSystemNames.metadataClaim(name))
                        .get();
        Bucket bucket = cache.buckets().getIndexer().getByKey(service.toString());
        boolean ownsBucket = fileSystem.getSpec().bucket() == null
                && bucket != null
                && isPart(bucket)
                && dependents.ofBucket(bucket.name()).stream()
                        .allMatch(new Dependent(Dependent.Kind.FILE_SYSTEM, name)::equals);
        DeletedStoreStatus.Part part = retention
                .keep(fileSystem, claim, ownsBucket ? bucket : null, keys)
                .bucket();
        if (claim != null) {
            retention.release(claim);
        }
        if (part != null && bucket != null && DeletedStore.nameOf(bucket).equals(part.deletedStore())) {
            // Without the label, the next file system of this name does not count as its user.
            ObjectNode patch = Json.object();
            patch.withObject("/metadata/labels").putNull(FileSystemNames.LABEL);
            patch.putObject("spec").put("deleteObjects", true);
            client.resource(bucket).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
            ExactDeletion.delete(client, bucket);
        }
        if (part != null && keys != null) {
            ExactDeletion.delete(client, keys);
        }
        return true;
    }

    private boolean isPart(HasMetadata object) {
        return fileSystem
                .getMetadata()
                .getName()
                .equals(ObjectMetadata.labels(object).get(FileSystemNames.LABEL));
    }
}
