// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.PlayedBucket.assertDenied;
import static net.statemesh.zone.PlayedBucket.get;
import static net.statemesh.zone.PlayedBucket.put;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Phase;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.api.project.Project;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** What happens to the dependents of each resource that is deleted, rotated or recreated through the API alone. */
@Tag("acceptance")
class MasterDependentsTest extends MasterFixture {
    private static final String READ_ONLY = "[{'name': 'default', 'permission': 'ReadOnly'}]";

    private PlayedObjectServer server;

    /** The rows share a project, and run in this order. */
    @TestFactory
    Stream<DynamicTest> noChangeLosesDataOrWidensAccessSilently(@TempDir Path folder) throws IOException {
        server = new PlayedObjectServer(zone.admin(), project, folder);
        prepare();
        return Stream.of(
                row("bucket deleted", "application", "it serves until the application is gone", this::bucketOfApp),
                row("bucket deleted", "stopped Deployment", "it serves", this::bucketOfDeployment),
                row("bucket deleted", "file system", "it serves", () -> assertHeld("files-kept", "filesystem/kept")),
                row("bucket deleted", "file system by URL", "it serves", () -> assertHeld("shelf", "filesystem/own")),
                row("bucket recreated", "policy and keys", "neither returns", this::bucketRecreated),
                row("public read ended", "policy", "the status still says public", this::publicByPolicy),
                row("key rotated", "policy", "the denial follows", () -> denialFollows(this::rotateReader)),
                row("key's Secret deleted", "policy", "the denial follows", () -> denialFollows(this::dropReader)),
                row("key recreated", "policy", "the status reports the lost denial", this::keyRecreated),
                row("key rotated", "file system with a copy", "it stays valid", this::copiedKeyRotated),
                row("key revoked", "mount", "it stays valid", () -> mountKeepsKey("[]")),
                row("key made read-only", "mount", "it stays valid", () -> mountKeepsKey(READ_ONLY)),
                row("key's Secret deleted", "mount", "the Secret returns", this::mountedKeyDropped),
                row("key rotated", "mount", "the rotation follows the last mount", this::mountedKeyRotated),
                row("leaked key rotated", "mount", "it ends at once", this::leakedKeyRotated),
                row("leaked key revoked", "file system with a copy", "it ends at once", this::leakedKeyRevoked),
                row("passphrase replaced", "file system", "it keeps the right one", this::passphraseReplaced),
                row("passphrase deleted", "file system", "the Secret returns", this::passphraseDeleted),
                row("file system deleted", "application", "it serves, and its data stays", this::fileSystemDeleted),
                row("file system rebuilt", "original", "the second does not start", this::folderTaken),
                row("volume deleted", "stopped application", "its claim returns", this::claimOfStoppedApp),
                row("volume deleted", "application that names it", "no empty volume replaces it", this::namedClaim),
                row("volume deleted", "bucket", "no empty volume replaces it", this::volumeDeleted),
                row("project deleted", "everything that waits", "the deletion finishes", this::projectDeleted));
    }

    private static DynamicTest row(String change, String dependent, String outcome, Executable check) {
        return DynamicTest.dynamicTest(change + " | " + dependent + " | " + outcome, check);
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    private void prepare() throws IOException {
        Stream.of("photos", "charts", "shelf").forEach(name -> bucket(name).create("{}"));
        Stream.of("payroll", "site")
                .forEach(name -> bucket(name).create("{keys: [{name: default, permission: Admin}, {name: reader}]}"));
        Stream.of("kept", "media", "gone").forEach(name -> createFileSystem(name, "{}"));
        server.start();
        Stream.of("photos", "charts", "shelf", "payroll", "site")
                .forEach(name -> bucket(name).awaitReady());
        Map<String, String> key = new HashMap<>(bucket("shelf").variables("default"));
        key.put(FileSystemNames.PASSPHRASE, "seven herons");
        for (String name : List.of("own", "drill")) {
            SecretBuilder secret = new SecretBuilder()
                    .withNewMetadata()
                    .withName(FileSystemNames.keysSecret(name))
                    .endMetadata();
            key.forEach((entry, value) -> secret.addToData(entry, encoded(value)));
            zone.admin().resource(secret.build()).inNamespace(project).create();
        }
        createFileSystem("own", "{bucket: {url: 'http://statemesh-objects:9000/shelf/a'}}");
        EnvVariable variable =
                new EnvVariable("KEY", null, new EnvVariable.SecretKey("bucket.photos.default", "AWS_REGION"));
        zone.deploy(
                project,
                "gallery",
                ApplicationSpec.of(container("web:1").withEnv(List.of(variable)))
                        .drainSeconds(0)
                        .build());
        for (String name : List.of("media", "gone")) {
            zone.deploy(
                    project,
                    name + "-user",
                    ApplicationSpec.of(container("web:1"))
                            .shared(List.of(new Mounts.Shared(name, "/data", false)))
                            .drainSeconds(0)
                            .build());
        }
        Stream.of("kept", "media", "gone", "own")
                .forEach(name -> awaitFileSystem(name, status -> status.phase() == FileSystemStatus.Phase.READY));
        Stream.of("gallery", "media-user", "gone-user").forEach(name -> awaitPhase(name, Phase.SERVING));
    }

    private void bucketOfApp() {
        assertHeld("photos", "application/gallery");
        deleteApplication("gallery");
        awaitNudged(bucket("photos").resource(), bucket -> bucket == null);
    }

    private void bucketOfDeployment() {
        zone.admin().resource("""
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: chart}
                        spec:
                          replicas: 0
                          selector: {matchLabels: {app: chart}}
                          template:
                            metadata: {labels: {app: chart}}
                            spec:
                              containers: [{name: a, image: a, envFrom: [{secretRef: {name: bucket.charts.default}}]}]
                        """).inNamespace(project).create();
        assertHeld("charts", "deployment/chart");
    }

    private void assertHeld(String name, String user) {
        PlayedBucket bucket = bucket(name);
        try (S3Client s3 = bucket.s3("default", server.endpoint())) {
            put(s3, name, "a");
            bucket.patch("{'spec': {'deleteObjects': true}}").resource().delete();
            BucketStatus status = bucket.awaitReason(Reason.IN_USE);
            assertThat(status.phase()).isEqualTo(BucketStatus.Phase.TERMINATING);
            assertThat(status.message()).contains(user);
            assertThat(get(s3, name, "a")).isEqualTo("content of a");
        }
    }

    private void publicByPolicy() {
        assertThat(bucket("site").awaitReady().allowsAnonymous()).isFalse();
        setPolicy("site", "Allow", "*");
        assertThat(bucket("site").refresh().awaitReady().allowsAnonymous()).isTrue();
        try (S3Client admin = bucket("site").s3("default", server.endpoint())) {
            admin.deleteBucketPolicy(request -> request.bucket("site"));
        }
        assertThat(bucket("site").refresh().awaitReady().allowsAnonymous()).isFalse();
    }

    private void bucketRecreated() {
        PlayedBucket site = bucket("site");
        setPolicy("site", "Allow", "*");
        try (S3Client old = site.s3("default", server.endpoint())) {
            site.patch("{'spec': {'deleteObjects': true}}").resource().delete();
            awaitNudged(site.resource(), bucket -> bucket == null);
            BucketStatus status =
                    site.create("{keys: [{name: default, permission: Admin}]}").awaitReady();
            assertThat(status.allowsAnonymous()).isFalse();
            assertDenied(() -> put(old, "site", "a"));
        }
    }

    private void rotateReader() {
        setKeys("payroll", "[{'name': 'default', 'permission': 'Admin'}, {'name': 'reader', 'nonce': '2'}]");
    }

    private void dropReader() {
        secret("bucket.payroll.reader").delete();
    }

    private void denialFollows(Runnable change) {
        PlayedBucket payroll = bucket("payroll");
        setPolicy("payroll", "Deny", payroll.variables("reader").get(BucketSecret.ACCESS_KEY_ID));
        try (S3Client old = payroll.s3("reader", server.endpoint())) {
            put(old, "payroll", "a");
            change.run();
            assertThat(payroll.refresh().awaitReady().reason()).isNull();
            assertDenied(() -> put(old, "payroll", "a"));
        }
        try (S3Client rotated = payroll.s3("reader", server.endpoint())) {
            put(rotated, "payroll", "a");
            assertDenied(() -> get(rotated, "payroll", "a"));
        }
    }

    private void keyRecreated() {
        PlayedBucket payroll = bucket("payroll");
        String id = payroll.variables("reader").get(BucketSecret.ACCESS_KEY_ID);
        setPolicy("payroll", "Deny", id);
        setKeys("payroll", "[{'name': 'default', 'permission': 'Admin'}]").awaitReady();
        setKeys("payroll", "[{'name': 'default', 'permission': 'Admin'}, {'name': 'reader'}]")
                .awaitReason(Reason.POLICY_KEY_MISSING);
        assertThat(payroll.variables("reader")).doesNotContainValue(id);
    }

    private void copiedKeyRotated() {
        try (S3Client copy = bucket("shelf").s3("default", server.endpoint())) {
            setKeys("shelf", "[{'name': 'default', 'nonce': '2'}]").awaitReason(Reason.IN_USE);
            assertThat(get(copy, "shelf", "a")).isEqualTo("content of a");
        }
    }

    private void mountKeepsKey(String keys) {
        try (S3Client mount = bucket("files-media").s3("default", server.endpoint())) {
            assertThat(setKeys("files-media", keys).awaitReason(Reason.IN_USE).message())
                    .contains("filesystem/media", "pod/media-user");
            put(mount, "files-media", "a");
        }
    }

    private void mountedKeyDropped() {
        Map<String, String> before = bucket("files-media").variables("default");
        setKeys("files-media", "[{'name': 'default'}]").awaitReady();
        secret("bucket.files-media.default").delete();
        bucket("files-media").refresh().awaitReason(Reason.IN_USE);
        assertThat(bucket("files-media").variables("default")).isEqualTo(before);
    }

    private void mountedKeyRotated() {
        PlayedBucket bucket = bucket("files-media");
        try (S3Client old = bucket.s3("default", server.endpoint())) {
            mountKeepsKey("[{'name': 'default', 'nonce': '2'}]");
            deleteApplication("media-user");
            awaitNudged(bucket.resource(), changed -> changed.state().reason() == null);
            assertDenied(() -> put(old, "files-media", "a"));
        }
        String rotated = bucket.variables("default").get(BucketSecret.SECRET_ACCESS_KEY);
        await().until(() -> entry("files.media.mount", FileSystemNames.ACCESS).contains(rotated));
    }

    private void leakedKeyRotated() {
        try (S3Client leaked = bucket("files-gone").s3("default", server.endpoint())) {
            markLeaked("bucket.files-gone.default");
            setKeys("files-gone", "[{'name': 'default', 'nonce': '2'}]").awaitReady();
            assertDenied(() -> put(leaked, "files-gone", "a"));
        }
        setKeys("files-gone", "[{'name': 'default', 'nonce': '3'}]").awaitReason(Reason.IN_USE);
    }

    private void leakedKeyRevoked() {
        try (S3Client leaked = bucket("shelf").s3("default", server.endpoint())) {
            markLeaked("bucket.shelf.default");
            assertThat(get(leaked, "shelf", "a")).isEqualTo("content of a");
            setKeys("shelf", "[{'name': 'next'}]").awaitReason(Reason.IN_USE);
            assertDenied(() -> get(leaked, "shelf", "a"));
        }
        bucket("shelf").refresh().awaitReason(Reason.IN_USE);
        assertThat(secret("bucket.shelf.default").get()).isNull();
    }

    private void markLeaked(String secret) {
        secret(secret)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"" + BucketSecret.LEAKED + "\": \"true\"}}}");
    }

    /** The volume controller gives a claim with this label the volume that was taken from it. */
    private void claimOfStoppedApp() {
        deployStopped("db", new Mounts.Volume("data", "/data", new Quantity("1Gi"), null, false));
        claim("db-data").delete();
        awaitNudged(
                zone.admin().resources(Application.class).inNamespace(project).withName("db"),
                _ -> claim("db-data").get() != null);
        assertThat(claim("db-data").require().getMetadata().getLabels()).containsEntry(Labels.APPLICATION, "db");
    }

    private void namedClaim() {
        deployStopped("reader", new Mounts.Volume("lost", "/data", null, null, false));
        assertThat(claim("lost").get()).isNull();
    }

    private void deployStopped(String name, Mounts.Volume volume) {
        zone.deploy(
                project,
                name,
                ApplicationSpec.of(container("web:1"))
                        .volumes(List.of(volume))
                        .stopped(true)
                        .build());
        awaitPhase(name, Phase.STOPPED);
    }

    private Resource<PersistentVolumeClaim> claim(String name) {
        return zone.admin().persistentVolumeClaims().inNamespace(project).withName(name);
    }

    private void passphraseReplaced() {
        String passphrase = entry("files.kept", FileSystemNames.PASSPHRASE);
        secret("files.kept")
                .edit(keys -> keys.edit()
                        .addToData(FileSystemNames.PASSPHRASE, encoded("another"))
                        .build());
        awaitNudged(fileSystem("kept"), kept -> kept.getStatus().message().contains("another passphrase"));
        assertThat(entry("files.kept.mount", FileSystemNames.ACCESS)).contains(passphrase);
    }

    private void passphraseDeleted() {
        secret("files.own").delete();
        awaitNudged(
                fileSystem("own"),
                _ -> entry("files.own", FileSystemNames.PASSPHRASE).equals("seven herons"));
    }

    private void fileSystemDeleted() {
        String passphrase = entry("files.gone", FileSystemNames.PASSPHRASE);
        fileSystem("gone").delete();
        FileSystemStatus held = awaitFileSystem("gone", status -> Reason.IN_USE.equals(status.reason()));
        assertThat(held.message()).contains("application/gone-user");
        assertThat(zone.application(project, "files-gone").isMarkedForDeletion())
                .isFalse();

        secret("files.gone").delete();
        deleteApplication("gone-user");
        awaitNudged(fileSystem("gone"), fileSystem -> fileSystem == null);
        PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
        deleted.restore(deleted.named("gone"));
        assertThat(entry("files.gone", FileSystemNames.PASSPHRASE)).isEqualTo(passphrase);
    }

    private void folderTaken() {
        String url = bucket("shelf").resource().require().state().url() + "/a";
        createFileSystem("drill", "{rebuild: true, bucket: {url: '" + url + "'}}");
        assertThat(awaitFileSystem("drill", status -> status.phase() == FileSystemStatus.Phase.FAILED)
                        .message())
                .contains("in use by the file system 'own'");
        assertThat(zone.application(project, "files-drill")).isNull();
    }

    private void volumeDeleted() {
        var claim = claim(ObjectServerNames.NAME);
        claim.delete();
        bucket("payroll").refresh().awaitReason(Reason.BUCKET_DATA_MISSING);
        assertThat(claim.get()).isNull();
    }

    private void projectDeleted() {
        zone.admin().resources(Project.class).withName(project).delete();
        await().until(() -> zone.project(project) == null);
    }

    /**
     * A change of this annotation makes the master look now, instead of at its next poll. The changes become rarer, because each one
     * conflicts with a write that the master has begun.
     */
    private static <T> void awaitNudged(Resource<T> resource, Predicate<T> condition) {
        await().pollInterval((count, _) -> Duration.ofMillis(100L * count)).until(() -> {
            T current = resource.get();
            if (current != null) {
                resource.patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"" + Bucket.REFRESH + "\": \"" + UUID.randomUUID()
                                + "\"}}}");
            }
            return condition.test(current);
        });
    }

    private void setPolicy(String bucket, String effect, String principal) {
        try (S3Client admin = bucket(bucket).s3("default", server.endpoint())) {
            admin.putBucketPolicy(request -> request.bucket(bucket).policy("""
                    {"Statement": {"Effect": "%s", "Principal": {"AWS": "%s"}, "Action": "s3:GetObject", "Resource": "*"}}
                    """.formatted(effect, principal)));
        }
    }

    private PlayedBucket setKeys(String bucket, String keys) {
        return bucket(bucket).patch("{'spec': {'keys': " + keys + "}}");
    }

    private PlayedBucket bucket(String name) {
        return new PlayedBucket(zone.admin(), project, name);
    }

    private void createFileSystem(String name, String spec) {
        FileSystem fileSystem = zone.admin()
                .getKubernetesSerialization()
                .unmarshal("metadata: {name: " + name + "}\nspec: " + spec, FileSystem.class);
        zone.admin().resource(fileSystem).inNamespace(project).create();
    }

    private Resource<FileSystem> fileSystem(String name) {
        return zone.admin().resources(FileSystem.class).inNamespace(project).withName(name);
    }

    private FileSystemStatus awaitFileSystem(String name, Predicate<FileSystemStatus> condition) {
        return await().until(() -> Absent.or(fileSystem(name).require().getStatus(), FileSystemStatus.NEW), condition);
    }

    private void deleteApplication(String name) {
        zone.admin().resource(zone.application(project, name)).delete();
    }

    private Resource<Secret> secret(String name) {
        return zone.admin().secrets().inNamespace(project).withName(name);
    }

    private String entry(String secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret(secret).require().getData().get(key)), StandardCharsets.UTF_8);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
