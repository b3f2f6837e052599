// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.PlayedBucket.assertDenied;
import static net.statemesh.zone.PlayedBucket.get;
import static net.statemesh.zone.PlayedBucket.put;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Absent;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.api.project.Project;
import net.statemesh.api.volume.Volume;
import net.statemesh.zone.cache.ChangeHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** The controller with a real API server and a real object server. */
@Tag("acceptance")
class MasterBucketTest extends MasterFixture {
    private PlayedObjectServer server;
    private PlayedBucket photos;
    private PlayedDeletedStores deleted;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        server = new PlayedObjectServer(zone.admin(), project, folder);
        photos = new PlayedBucket(zone.admin(), project, "photos");
        deleted = new PlayedDeletedStores(zone.admin(), project);
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void theLastBucketTakesTheServerWithItAndItsErasureTheVolume() throws IOException {
        start("{}").close();
        PlayedBucket second = new PlayedBucket(zone.admin(), project, "second").create("{}");
        second.awaitReady();
        Set<String> pods = podNames();

        photos.resource().delete();
        photos.awaitGone();
        assertThat(podNames()).isEqualTo(pods);

        deleted.expire(deleted.named("photos"));
        await().until(() -> deleted.all().isEmpty());

        second.resource().delete();
        awaitNoServer();
        assertThat(claim().get()).isNotNull();

        deleted.request(deleted.named("second"), "purge");
        server.start();
        await().untilAsserted(() -> {
            assertThat(deleted.all()).isEmpty();
            assertThat(zone.application(project, ObjectServerNames.NAME)).isNull();
            assertThat(claim().get()).isNull();
            assertThat(zone.admin().secrets().inNamespace(project).list().getItems())
                    .isEmpty();
        });
    }

    @Test
    void aSecondBucketNeverSaysThatTheRunningServerIsStarting() throws IOException {
        start("{}").close();
        PlayedBucket second = new PlayedBucket(zone.admin(), project, "second");
        List<BucketStatus> seen = new CopyOnWriteArrayList<>();

        try (var informer = second.resource().inform()) {
            informer.addEventHandler(ChangeHandler.of(bucket -> seen.add(bucket.state()), _ -> {}));
            second.create("{}");
            await().until(() -> seen.stream().anyMatch(status -> status.phase() == BucketStatus.Phase.READY));
        }

        assertThat(seen).extracting(BucketStatus::message).doesNotContain("The object server is starting.");
    }

    @Test
    void aDeletedBucketServesItsObjectsUntilTheirErasureIsRequested() throws IOException {
        new PlayedBucket(zone.admin(), project, "second").create("{}");
        try (S3Client s3 = start("{}")) {
            put(s3, "photos", "a");
            photos.resource().delete();
            assertThat(photos.awaitReason(Reason.BUCKET_NOT_EMPTY).objects()).isOne();
            assertThat(get(s3, "photos", "a")).isEqualTo("content of a");

            photos.patch("{'spec': {'deleteObjects': true}}").awaitGone();
            assertThat(photos.create("{}").awaitReady().objects()).isZero();
            assertDenied(() -> put(s3, "photos", "a"));
        }
    }

    @Test
    void aDeletedBucketReturnsWithItsObjectsAndSettingsWhichItsNamesakeNeverSees() throws IOException {
        try (S3Client old = start("{versioning: true, deleteObjects: true}")) {
            put(old, "photos", "first");
            photos.resource().delete();
            photos.awaitGone();
            DeletedStore first = deleted.named("photos");
            assertThat(Duration.between(
                            Instant.parse(first.getStatus().deletedAt()),
                            Instant.parse(first.getStatus().eraseAt())))
                    .hasDays(7);
            awaitNoServer();

            try (S3Client namesake = start("{deleteObjects: true}")) {
                assertThat(namesake.listObjectsV2(request -> request.bucket("photos"))
                                .contents())
                        .isEmpty();
                put(namesake, "photos", "second");
            }
            assertDenied(() -> get(old, "photos", "first"));
            assertThat(deleted.refusal(first)).contains("another bucket named 'photos'");
            new PlayedBucket(zone.admin(), project, "other").create("{}").awaitReady();
            photos.resource().delete();
            photos.awaitGone();

            deleted.restore(first);
            photos.awaitReady();
            DeletedStore second = deleted.named("photos");
            deleted.request(second, "purge");
            deleted.awaitGone(second);

            assertDenied(() -> get(old, "photos", "first"));
        }
        try (S3Client s3 = photos.s3("default", server.endpoint())) {
            assertThat(s3.listObjectsV2(request -> request.bucket("photos")).contents())
                    .extracting(object -> object.key())
                    .containsExactly("first");
            assertThat(get(s3, "photos", "first")).isEqualTo("content of first");
        }
        assertThat(photos.resource().require().getSpec())
                .extracting(BucketSpec::versioning, BucketSpec::deleteObjects)
                .containsExactly(true, false);
    }

    @Test
    void aDeletedFileSystemReturnsWithItsBucketVolumeAndPassphrase() throws IOException {
        PlayedBucket bucket = new PlayedBucket(zone.admin(), project, "files-media");
        Resource<FileSystem> media =
                zone.admin().resources(FileSystem.class).inNamespace(project).withName("media");
        Runnable create = () -> {
            FileSystem wanted = new FileSystem();
            wanted.setMetadata(ObjectMetadata.named(project, "media"));
            wanted.setSpec(FileSystemSpec.DEFAULT);
            zone.admin().resource(wanted).create();
        };
        Runnable awaitReady = () -> await().until(() ->
                Absent.or(media.require().getStatus(), FileSystemStatus.NEW).phase() == FileSystemStatus.Phase.READY);
        Supplier<String> passphrase = () -> SecretData.entry(
                zone.admin()
                        .secrets()
                        .inNamespace(project)
                        .withName("files.media")
                        .get(),
                FileSystemNames.PASSPHRASE);
        create.run();
        server.start();
        Volume volume = deleted.provision("files-media-metadata").require();
        awaitReady.run();
        String original = passphrase.get();
        try (S3Client s3 = bucket.s3("default", server.endpoint())) {
            put(s3, "files-media", "chunk");
        }
        photos.create("{}").awaitReady();

        media.delete();
        await().until(() -> media.get() == null);
        DeletedStore first = deleted.named("media");
        assertThat(zone.admin().resource(volume).require().getMetadata().getLabels())
                .doesNotContainKey(Labels.APPLICATION);

        create.run();
        Resource<Volume> namesakeVolume = deleted.provision("files-media-metadata");
        awaitReady.run();
        assertThat(passphrase.get()).isNotEqualTo(original);
        assertThat(bucket.awaitReady().objects()).isZero();
        media.delete();
        await().until(() -> media.get() == null);

        deleted.restore(first);
        awaitReady.run();
        deleted.request(deleted.named("media"), "purge");
        await().until(() -> deleted.all().isEmpty());

        assertThat(passphrase.get()).isEqualTo(original);
        assertThat(namesakeVolume.require().getSpec().purge()).isTrue();
        assertThat(zone.admin().resource(volume).require().getSpec().purge()).isFalse();
        assertThat(zone.admin()
                        .persistentVolumeClaims()
                        .inNamespace(project)
                        .withName("files-media-metadata")
                        .require()
                        .getSpec()
                        .getVolumeName())
                .isEqualTo(volume.getMetadata().getName());
        try (S3Client s3 = bucket.s3("default", server.endpoint())) {
            assertThat(get(s3, "files-media", "chunk")).isEqualTo("content of chunk");
        }
    }

    @Test
    void dataOutlivesABucketWhoseFinalizerWasRemoved() throws IOException {
        try (S3Client s3 = start("{}")) {
            put(s3, "photos", "a");
        }
        photos.resource().delete();
        photos.patch("{'metadata': {'finalizers': null}}").awaitGone();
        awaitNoServer();

        assertThat(claim().get()).isNotNull();
        try (S3Client s3 = start("{}")) {
            assertThat(get(s3, "photos", "a")).isEqualTo("content of a");
        }
    }

    @Test
    void objectLockHoldsUpAPurge() throws IOException {
        new PlayedBucket(zone.admin(), project, "second").create("{}");
        try (S3Client s3 = start("{objectLock: true, deleteObjects: true}")) {
            put(s3, "photos", "a");
            s3.putObjectLegalHold(request -> request.bucket("photos").key("a").legalHold(hold -> hold.status("ON")));
            photos.resource().delete();
            photos.awaitGone();
        }

        deleted.request(deleted.named("photos"), "purge");
        await().untilAsserted(() ->
                assertThat(deleted.named("photos").getStatus().message()).contains("Object lock"));
        deleted.restore(deleted.named("photos"));

        photos.awaitReady();
        try (S3Client s3 = photos.s3("default", server.endpoint())) {
            assertThat(get(s3, "photos", "a")).isEqualTo("content of a");
        }
    }

    @Test
    void aNewLeaderKeepsTheKeysAndAppliesARevocation() throws IOException {
        try (S3Client kept = start("{keys: [{name: default}, {name: leaked}]}");
                S3Client leaked = photos.s3("leaked", server.endpoint())) {
            put(leaked, "photos", "a");
            zone.killMaster();
            photos.patch("{'spec': {'keys': [{'name': 'default'}]}}");
            zone.startMaster();
            photos.awaitReady();

            assertDenied(() -> get(leaked, "photos", "a"));
            assertThat(get(kept, "photos", "a")).isEqualTo("content of a");
            photos.patch("{'spec': {'keys': []}}").awaitReady();
            assertDenied(() -> get(kept, "photos", "a"));
        }
    }

    @Test
    void aDeletedSecretReturnsWithAWarning() throws IOException {
        try (S3Client old = start("{}")) {
            assertThat(reasons()).doesNotContain(Reason.KEY_ROTATED);
            zone.admin()
                    .secrets()
                    .inNamespace(project)
                    .withName("bucket.photos.default")
                    .delete();

            photos.refresh().awaitReady();
            await().until(() -> reasons().contains(Reason.KEY_ROTATED));
            assertDenied(() -> put(old, "photos", "a"));
        }
        try (S3Client renewed = photos.s3("default", server.endpoint())) {
            put(renewed, "photos", "a");
        }
    }

    @Test
    void aSecretWithoutACertificateKeepsItsTokenAndRestartsTheServerWithANewCertificate() throws IOException {
        start("{}").close();
        Set<String> pods = podNames();
        var secret = zone.admin().secrets().inNamespace(project).withName(ObjectServerNames.NAME);
        Map<String, String> older = secret.edit(current -> current.edit()
                        .removeFromData("tls.pem")
                        .removeFromData("ca.crt")
                        .build())
                .getData();
        photos.refresh();

        await().untilAsserted(() -> assertThat(podNames()).isNotEmpty().doesNotContainAnyElementsOf(pods));
        server.start();
        photos.awaitReady();
        assertThat(secret.get().getData()).containsAllEntriesOf(older).containsOnlyKeys("token", "tls.pem", "ca.crt");
    }

    @Test
    void aDeletedVolumeIsNotReplacedByAnEmptyOne() throws IOException {
        start("{}").close();
        server.close();
        claim().delete();

        assertThat(photos.refresh().awaitReason(Reason.BUCKET_DATA_MISSING).message())
                .contains("volumes restore");
        assertThat(claim().get()).isNull();
        photos.patch("{'spec': {'deleteObjects': true}}").resource().delete();
        photos.awaitGone();
    }

    @Test
    void aBucketThatNeverStartedLeavesNothing() {
        photos.create("{}").awaitReason(Reason.OBJECT_SERVER_UNAVAILABLE);
        photos.resource().delete();

        await().until(() -> claim().get() == null && zone.application(project, ObjectServerNames.NAME) == null);
    }

    @Test
    void aProjectWithBucketsCanBeDeleted() throws IOException {
        try (S3Client s3 = start("{}")) {
            put(s3, "photos", "a");
        }
        zone.admin().resources(Project.class).withName(project).delete();

        await().until(() -> zone.project(project) == null);
    }

    @Test
    void anInvalidNameIsExplained() {
        PlayedBucket dotted = new PlayedBucket(zone.admin(), project, "my.photos").create("{}");

        assertThat(dotted.awaitReason(Reason.INVALID).message()).contains("3 to 40 characters");
        assertThat(claim().get()).isNull();
    }

    @Test
    void noOtherProjectCanTakeTheHostsOfAProjectsBuckets() {
        String host = ObjectServerNames.host("victim", TestZone.SETTINGS);
        for (Map.Entry<String, String> wanted :
                Map.of("path", host, "virtual", "photos." + host).entrySet()) {
            zone.deploy(
                    project,
                    wanted.getKey(),
                    web("web:1").entrypoints(List.of(at(wanted.getValue()))).build());
            await().untilAsserted(() -> assertThat(condition(project, wanted.getKey(), ConditionTypes.ACCEPTED)
                            .reason())
                    .isEqualTo(Reason.HOST_TAKEN));
        }
    }

    private S3Client start(String spec) throws IOException {
        photos.create(spec);
        server.start();
        photos.awaitReady();
        return photos.s3("default", server.endpoint());
    }

    private void awaitNoServer() {
        await().until(() -> zone.application(project, ObjectServerNames.NAME) == null
                && podNames().isEmpty());
    }

    private Resource<PersistentVolumeClaim> claim() {
        return zone.admin().persistentVolumeClaims().inNamespace(project).withName(ObjectServerNames.NAME);
    }
}
