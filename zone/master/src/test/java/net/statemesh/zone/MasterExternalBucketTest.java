// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.PlayedBucket.assertDenied;
import static net.statemesh.zone.PlayedBucket.get;
import static net.statemesh.zone.PlayedBucket.put;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Reason;
import net.statemesh.api.SystemNames;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.User;
import software.amazon.awssdk.services.s3.S3Client;

/** Buckets on a real SeaweedFS, whose executable {@code weed} must be on the path or in the property {@code statemesh.weed}. */
@Tag("acceptance")
@Timeout(300)
class MasterExternalBucketTest extends MasterFixture {
    private static final String ADMINISTRATOR = "zone-administrator";
    private static final String SECRET = "the-administrators-secret";

    private Process weed;
    private URI endpoint;

    @BeforeAll
    void startCluster(@TempDir Path folder) throws IOException {
        List<Integer> ports = FreePorts.several(8);
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("statemesh.weed", "weed"),
                "server",
                "-dir=" + folder,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.peers=none",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=200",
                "-s3",
                "-s3.port.iceberg=0",
                "-s3.iam.readOnly=false"));
        List<String> parts = List.of("s3", "master", "volume", "filer");
        for (int i = 0; i < parts.size(); i++) {
            command.add("-" + parts.get(i) + ".port=" + ports.get(2 * i));
            command.add("-" + parts.get(i) + ".port.grpc=" + ports.get(2 * i + 1));
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("weed.log").toFile());
        builder.environment().putAll(Map.of("AWS_ACCESS_KEY_ID", ADMINISTRATOR, "AWS_SECRET_ACCESS_KEY", SECRET));
        weed = builder.start();
        endpoint = URI.create("http://127.0.0.1:" + ports.getFirst());
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(this::users);
    }

    @AfterAll
    void stopCluster() throws InterruptedException {
        if (weed != null) {
            weed.destroyForcibly().waitFor();
        }
    }

    @BeforeEach
    void configure() {
        configure(SECRET);
    }

    @Test
    void projectsWithTheSameBucketNameStayApart() {
        zone.addProject(project + "-other", ProjectSpec.ownedBy("bob"));
        PlayedBucket mine = bucket().create("{keys: [{name: default}, {name: reader, permission: ReadOnly}]}");
        PlayedBucket theirs = new PlayedBucket(zone.admin(), project + "-other", "photos")
                .create("{keys: [{name: default, permission: Admin}]}");
        String name = mine.awaitReady().bucketName();
        assertThat(theirs.awaitReady().bucketName()).startsWith("photos-").isNotEqualTo(name);
        assertThat(mine.variables("default"))
                .containsEntry("BUCKET_NAME", name)
                .containsEntry("AWS_ENDPOINT_URL_S3", endpoint.toString());
        assertThat(zone.pods(project)).isEmpty();

        try (S3Client writer = mine.s3("default", endpoint);
                S3Client reader = mine.s3("reader", endpoint);
                S3Client stranger = theirs.s3("default", endpoint)) {
            put(writer, name, "a");
            assertThat(get(reader, name, "a")).isEqualTo("content of a");
            assertDenied(() -> put(reader, name, "b"));
            assertDenied(
                    () -> reader.deleteObject(request -> request.bucket(name).key("a")));
            assertDenied(() -> get(stranger, name, "a"));
            assertDenied(() -> put(stranger, name, "a"));
            assertDenied(() -> stranger.listObjectsV2(request -> request.bucket(name)));
            assertDenied(() -> stranger.deleteBucket(request -> request.bucket(name)));
            assertDenied(() -> stranger.createBucket(request -> request.bucket("another")));
            assertDenied(() -> writer.deleteBucket(request -> request.bucket(name)));
            String upload = writer.createMultipartUpload(
                            request -> request.bucket(name).key("big"))
                    .uploadId();
            writer.abortMultipartUpload(
                    request -> request.bucket(name).key("big").uploadId(upload));
        }
    }

    @Test
    void rotatedAndRevokedKeysStopWorking() {
        PlayedBucket bucket = bucket().create("{keys: [{name: default}, {name: second}]}");
        String name = bucket.awaitReady().bucketName();
        try (S3Client rotated = bucket.s3("default", endpoint);
                S3Client revoked = bucket.s3("second", endpoint)) {
            put(rotated, name, "a");
            put(revoked, name, "b");
            bucket.patch("{'spec': {'keys': [{'name': 'default', 'nonce': '2'}]}}")
                    .awaitReady();

            assertDenied(() -> get(rotated, name, "a"));
            assertDenied(() -> get(revoked, name, "a"));
        }
        try (S3Client current = bucket.s3("default", endpoint)) {
            assertThat(get(current, name, "b")).isEqualTo("content of b");
            bucket.patch("{'spec': {'keys': [{'name': 'default', 'nonce': '2', 'permission': 'ReadOnly'}]}}")
                    .awaitReady();
            assertDenied(() -> put(current, name, "c"));
        }
    }

    @Test
    void aBucketWithObjectsIsErasedOnlyOnRequest() {
        List<String> before = users();
        PlayedBucket bucket = bucket().create("{versioning: true}");
        String name = bucket.awaitReady().bucketName();
        try (S3Client s3 = bucket.s3("default", endpoint)) {
            put(s3, name, "folder/a");
            put(s3, name, "folder/a");
            bucket.resource().delete();
            bucket.awaitReason(Reason.BUCKET_NOT_EMPTY);
            assertThat(get(s3, name, "folder/a")).isEqualTo("content of folder/a");
        }

        bucket.patch("{'spec': {'deleteObjects': true}}").awaitGone();
        assertThat(users()).isEqualTo(before);

        PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
        deleted.restore(deleted.named(bucket.name()));
        assertThat(bucket.awaitReady().bucketName()).isEqualTo(name);
        try (S3Client s3 = bucket.s3("default", endpoint)) {
            assertThat(get(s3, name, "folder/a")).isEqualTo("content of folder/a");
        }
        bucket.patch("{'spec': {'deleteObjects': true}}").resource().delete();
        deleted.request(deleted.named(bucket.name()), "purge");
        await().until(() -> deleted.all().isEmpty());
    }

    @Test
    void publicReadCanBeGrantedAndWithdrawn() throws IOException {
        PlayedBucket bucket = bucket().create("{publicRead: true}");
        BucketStatus status = bucket.awaitReady();
        try (S3Client s3 = bucket.s3("default", endpoint)) {
            put(s3, status.bucketName(), "a");
        }
        URL url = URI.create(status.url() + "/a").toURL();
        try (InputStream content = url.openStream()) {
            assertThat(content).hasContent("content of a");
        }

        bucket.patch("{'spec': {'publicRead': false}}").awaitReady();
        assertThatThrownBy(url::openStream).hasMessageContaining("403");
    }

    @Test
    void suspensionClosesABucketAndKeepsItsKeys() throws IOException {
        PlayedBucket bucket = bucket().create("{publicRead: true}");
        BucketStatus status = bucket.awaitReady();
        URL url = URI.create(status.url() + "/a").toURL();
        try (S3Client s3 = bucket.s3("default", endpoint)) {
            put(s3, status.bucketName(), "a");

            zone.suspend(project, true);
            bucket.awaitReason(Reason.PROJECT_SUSPENDED);
            // The cluster applies policies asynchronously.
            await().pollInterval(Duration.ofMillis(250)).untilAsserted(() -> {
                assertThatThrownBy(url::openStream).hasMessageContaining("403");
                assertDenied(() -> put(s3, status.bucketName(), "b"));
                assertDenied(() -> get(s3, status.bucketName(), "a"));
            });
            bucket.refresh().awaitReason(Reason.PROJECT_SUSPENDED);

            zone.suspend(project, false);
            bucket.awaitReady();
            await().untilAsserted(() -> {
                put(s3, status.bucketName(), "b");
                try (InputStream content = url.openStream()) {
                    assertThat(content).hasContent("content of a");
                }
            });
        }
    }

    @Test
    void aQuotaOrAWrongKeyIsNamed() {
        PlayedBucket bucket = bucket().create("{quota: 1Gi}");
        assertThat(bucket.awaitReason(Reason.INVALID).message()).contains("cannot enforce quota");

        configure("a-wrong-secret");
        BucketStatus refused = bucket.patch("{'spec': {'quota': null}}").awaitReason(Reason.EXTERNAL_STORE_FAILED);
        assertThat(refused.message()).contains("403").doesNotContain(ADMINISTRATOR);

        configure(SECRET);
        bucket.refresh().awaitReady();
    }

    private PlayedBucket bucket() {
        return new PlayedBucket(zone.admin(), project, "photos");
    }

    /** The entries are written as an editor on Windows saves them. */
    private void configure(String secret) {
        zone.admin()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(SystemNames.NAMESPACE)
                        .withName("object-store")
                        .endMetadata()
                        .addToStringData("endpoint", endpoint + "/")
                        .addToStringData("accessKeyId", ADMINISTRATOR)
                        .addToStringData("secretAccessKey", "\uFEFF" + secret + "\r\n")
                        .build())
                .createOr(NonDeletingOperation::update);
    }

    private List<String> users() {
        try (IamClient iam = IamClient.builder()
                .httpClient(UrlConnectionHttpClient.create())
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(ADMINISTRATOR, SECRET)))
                .build()) {
            return iam.listUsers().users().stream().map(User::userName).sorted().toList();
        }
    }
}
