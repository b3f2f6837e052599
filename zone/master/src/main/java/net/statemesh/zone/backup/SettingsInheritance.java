// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Absent;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.database.InheritedBackups;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.machine.Json;
import net.statemesh.zone.install.ServicePermissions;

/**
 * Completes {@code spec.backups} of a database that is being restored with the settings of its source. Each database
 * writes to a folder of its own in the bucket, so the two never share an archive.
 */
record SettingsInheritance(KubernetesClient client, String project, List<Database> databases) {
    /** The archive is written only once the restore is complete. */
    static boolean appliesTo(Database database) {
        DatabaseSpec.Restore restore = database.getSpec().restore();
        return restore != null
                && restore.database() != null
                && !database.state().hasBeenReady()
                && !database.isMarkedForDeletion();
    }

    void apply(Database database) {
        String keys = DatabaseSecret.name(database.name()) + ".bucket-"
                + database.getMetadata().getUid().replaceFirst("-.*", "");
        // This also gives the master its permissions in the project.
        boolean hasKeys = ServicePermissions.secret(client, project, keys) != null;
        Secret archive = archiveOf(database).orElse(null);
        JsonNode stored = stored(database);
        if (archive == null || stored.isMissingNode()) {
            return;
        }
        ObjectNode inherited = InheritedBackups.of(
                ObjectMetadata.annotations(archive).getOrDefault(InheritedBackups.ANNOTATION, ""),
                stored.at("/spec/backups"));
        if (inherited.path("bucket") instanceof ObjectNode bucket) {
            bucket.put("secret", keys);
            if (!hasKeys) {
                copyKeys(archive, database, keys);
            }
        }
        if (!inherited.isEmpty()) {
            ObjectNode patch = Json.object();
            patch.putObject("metadata").set("resourceVersion", stored.at("/metadata/resourceVersion"));
            patch.putObject("spec").set("backups", inherited);
            client.resource(database).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        }
    }

    /** Only the JSON tells a setting that was left out from one that has its default value. */
    private JsonNode stored(Database database) {
        String list =
                client.raw(Dependent.Kind.DATABASE.path(project) + "?fieldSelector=metadata.name%3D" + database.name());
        return Json.treeOrMissing(Absent.or(list, "")).at("/items/0");
    }

    /** An existing database hides deleted ones, of which the newest is meant. */
    private Optional<Secret> archiveOf(Database database) {
        String source = Objects.requireNonNull(database.getSpec().restore()).database();
        Optional<String> live = databases.stream()
                .filter(other -> other.name().equals(source) && !other.name().equals(database.name()))
                .flatMap(other -> Stream.ofNullable(other.state().backups()))
                .map(DatabaseStatus.Backups::archive)
                .findFirst();
        return client.secrets().inNamespace(project).withLabel(DatabaseNames.ARCHIVE_LABEL).list().getItems().stream()
                .filter(secret -> secret.getMetadata().getName().equals(live.orElse(source))
                        || (live.isEmpty()
                                && Objects.equals(
                                        source, ObjectMetadata.labels(secret).get(DatabaseNames.LABEL))))
                .max(Comparator.comparing(secret -> secret.getMetadata().getCreationTimestamp()));
    }

    /**
     * The source's own Secret is deleted with the source, so the keys come from its archive. The passphrase that the
     * owner keeps outside the zone opens the new archive too.
     */
    private void copyKeys(Secret archive, Database owner, String name) {
        JsonNode repository = Json.treeOrMissing(SecretData.entry(archive, "repository.json"));
        client.resource(new SecretBuilder()
                        .withMetadata(ObjectMetadata.named(project, name)
                                .edit()
                                .addToOwnerReferences(ObjectMetadata.controllerReference(owner))
                                .build())
                        .withData(SecretData.encode(Map.of(
                                DatabaseSecret.ACCESS_KEY,
                                        repository.path("accessKey").asText(),
                                DatabaseSecret.SECRET_KEY,
                                        repository.path("secretKey").asText(),
                                DatabaseSecret.CA_BUNDLE,
                                        repository.path("authorities").asText(""),
                                DatabaseSecret.PASSPHRASE, SecretData.entry(archive, DatabaseSecret.PASSPHRASE))))
                        .build())
                .create();
    }
}
