// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.InheritedBackups;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default backups, with a real API server and a real object server. No volume controller runs. */
@Tag("acceptance")
class MasterBackupTest extends MasterFixture {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    @Test
    void redisGetsAnArchiveWhoseScheduleFollowsItsSettings(@TempDir Path folder) throws IOException {
        Resource<Database> database =
                create(Database.class, "cache", "spec: {engine: redis, backups: {retentionDays: 3}}");
        Resource<Volume> volume = bind("db-cache");
        String archive = await().until(() -> database.require().state().backups(), Objects::nonNull)
                .archive();
        await().until(() -> database.require().state().server() != null);
        database.subresource("status").patch(MERGE, "{\"status\": {\"server\": {\"initialized\": true}}}");

        try (PlayedObjectServer objects = new PlayedObjectServer(zone.admin(), project, folder)) {
            objects.start();
            VolumeSpec.Backup schedule =
                    await().until(() -> volume.require().getSpec().backup(), Objects::nonNull);

            PlayedBucket bucket = new PlayedBucket(zone.admin(), project, archive);
            assertThat(schedule)
                    .isEqualTo(new VolumeSpec.Backup(bucket.awaitReady().url(), 3, ""));
            assertThat(SecretData.entry(secret(BackupAccess.SECRET), BackupAccess.keyOf(schedule.url())))
                    .contains(
                            bucket.variables("default").get(BucketSecret.SECRET_ACCESS_KEY),
                            SecretData.entry(secret(archive), DatabaseSecret.PASSPHRASE));
            await().until(() ->
                    schedule.url().equals(database.require().state().backups().url()));

            database.patch(MERGE, "{\"spec\": {\"backups\": {\"enabled\": false}}}");
            await().until(() -> volume.require().getSpec().backup() == null);
            database.patch(MERGE, "{\"spec\": {\"backups\": {\"enabled\": true, \"retentionDays\": 9}}}");
            assertThat(await().until(() -> volume.require().getSpec().backup(), Objects::nonNull)
                            .keep())
                    .isEqualTo(9);
        }
    }

    @Test
    void labelledApplicationGetsABucketForEachVolumeThatHasNoFolderOfItsOwner() {
        Application application = new Application();
        application.setMetadata(ObjectMetadata.named(project, "news")
                .edit()
                .addToLabels(Labels.VOLUME_BACKUPS, "true")
                .build());
        application.setSpec(ApplicationSpec.of(container("ok:1")).build());
        zone.admin().resource(application).create();
        zone.admin().resource(application).patch(MERGE, """
                {"spec": {"volumes": [{"name": "own", "path": "/own", "size": "1Gi"}, {"name": "data", "path": "/data", "size": "1Gi"}]}}""");
        bind("news-own").patch(MERGE, "{\"spec\": {\"backup\": {\"url\": \"https://s3.example/b\"}}}");
        bind("news-data");

        List<Bucket> buckets = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> zone.admin()
                                .resources(Bucket.class)
                                .inNamespace(project)
                                .list()
                                .getItems(),
                        found -> !found.isEmpty());

        assertThat(buckets).extracting(Bucket::name).containsExactly("backup-news-data");
    }

    @Test
    void restoredDatabaseGetsTheSettingsThatItDoesNotHave() {
        zone.admin()
                .resource(new SecretBuilder()
                        .withMetadata(ObjectMetadata.named(project, "db-old-00000001")
                                .edit()
                                .addToLabels(Map.of(
                                        DatabaseNames.LABEL, "old", DatabaseNames.ARCHIVE_LABEL, "db-old-00000001"))
                                .addToAnnotations(InheritedBackups.ANNOTATION, """
                                        {"retentionDays": 30, "intervalHours": 6, "bucket": {"url": "https://s3.example/b", "secret": "gone"}}""")
                                .build())
                        .withData(SecretData.encode(Map.of(
                                "passphrase",
                                "words",
                                "repository.json",
                                "{\"accessKey\": \"id\", \"secretKey\": \"key\"}")))
                        .build())
                .create();

        Resource<Database> copy =
                create(Database.class, "copy", "spec: {restore: {database: old}, backups: {intervalHours: 24}}");

        DatabaseSpec.Backups settings =
                await().until(() -> copy.require().getSpec().backups(), backups -> backups.bucket() != null);
        assertThat(List.of(settings.retentionDays(), settings.intervalHours())).containsExactly(30, 24);
        assertThat(settings.bucket().url()).isEqualTo("https://s3.example/b");
        assertThat(Stream.of(DatabaseSecret.ACCESS_KEY, DatabaseSecret.SECRET_KEY, DatabaseSecret.PASSPHRASE))
                .map(key -> SecretData.entry(secret(settings.bucket().secret()), key))
                .containsExactly("id", "key", "words");
    }

    /** Sends only the given fields, as kubectl does. */
    private <T extends HasMetadata> Resource<T> create(Class<T> kind, String name, String yaml) {
        GenericKubernetesResource object = zone.admin()
                .getKubernetesSerialization()
                .unmarshal(
                        "apiVersion: %s\nkind: %s\nmetadata: {name: %s}\n%s"
                                .formatted(ApiGroup.API_VERSION, kind.getSimpleName(), name, yaml),
                        GenericKubernetesResource.class);
        zone.admin()
                .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(kind))
                .inNamespace(project)
                .resource(object)
                .create();
        return zone.admin().resources(kind).inNamespace(project).withName(name);
    }

    private Resource<Volume> bind(String name) {
        Resource<PersistentVolumeClaim> claim =
                zone.admin().persistentVolumeClaims().inNamespace(project).withName(name);
        await().until(() -> claim.get() != null);
        Resource<Volume> volume = create(Volume.class, "pvc-" + name, "spec: {}");
        claim.patch(MERGE, "{\"spec\": {\"volumeName\": \"pvc-" + name + "\"}}");
        claim.subresource("status").patch(MERGE, "{\"status\": {\"phase\": \"Bound\"}}");
        return volume;
    }

    private Secret secret(String name) {
        return zone.admin().secrets().inNamespace(project).withName(name).require();
    }
}
