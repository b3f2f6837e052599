// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A project's owner uses buckets with third-party clients. The tests build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class BucketLife extends ZoneSubject<EmbeddedZone> {
    static final String SERVER = "statemesh-objects";

    BucketClient photos;
    Path files;

    BucketLife(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    void ownerCreatesTheFirstBucketOfTheZone() throws IOException {
        ok("buckets", "create", "photos", "--timeout", "9m");
        photos = BucketClient.of(zone.owner(), "default", "photos", "default");
        files = Files.createDirectory(zone.home().resolve("files"));
        byte[] large = new byte[9 << 20];
        new Random(1).nextBytes(large);
        Files.write(files.resolve("large.bin"), large);
        Files.writeString(files.resolve("note.txt"), "a note");
    }

    @Test
    @Order(1)
    void awsCliCopiesAndPresigns() {
        Path copy = zone.home().resolve("aws-copy");
        photos.aws("s3", "sync", files.toString(), "s3://photos/aws").succeeded();
        photos.aws("s3", "sync", "s3://photos/aws", copy.toString()).succeeded();
        assertSameFiles(copy);

        String presigned = photos.aws("s3", "presign", "s3://photos/aws/note.txt")
                .succeeded()
                .strip();
        assertThat(zone.curl(presigned, "-f").succeeded()).isEqualTo("a note");
        assertThat(zone.curl(photos.endpoint() + "/photos/aws/note.txt").out()).contains("AccessDenied");
        assertThat(zone.curl(photos.endpoint() + "/_statemesh/status", "-f").exitCode())
                .isNotZero();
    }

    @Test
    @Order(2)
    void boto3UsesAnyKeyInBothAddressingStyles() {
        photos.boto("protocol").succeeded();
    }

    @Test
    @Order(3)
    void rcloneAndResticRoundTrip() {
        // With AWS_CA_BUNDLE, rclone 1.60 fails to start.
        BucketClient tools = photos.with("AWS_CA_BUNDLE", "").with("RESTIC_PASSWORD", "a password for a test");
        String remote = ":s3,provider=Other,env_auth,endpoint='" + photos.endpoint() + "':photos/rclone";
        tools.run("rclone", "--ca-cert", photos.authority(), "copy", files.toString(), remote)
                .succeeded();
        tools.run("rclone", "--ca-cert", photos.authority(), "check", "--download", files.toString(), remote)
                .succeeded();

        BucketClient restic = tools.with("RESTIC_REPOSITORY", "s3:" + photos.endpoint() + "/photos/restic");
        Path copy = zone.home().resolve("restic-copy");
        restic.run("restic", "--cacert", photos.authority(), "init").succeeded();
        restic.run("restic", "--cacert", photos.authority(), "backup", files.toString())
                .succeeded();
        restic.run("restic", "--cacert", photos.authority(), "restore", "latest", "--target", copy.toString())
                .succeeded();
        assertSameFiles(Path.of(copy + files.toString()));
    }

    /** The example's image has no S3 client, so the request is signed outside, with the variables that the replica has. */
    @Test
    @Order(4)
    void workloadReachesItsBucket() {
        ok("deploy", "diary", "--image", image(), "--bucket", "photos", "--volume", "data:/data:320Mi");
        BucketClient inside = photos;
        for (String line : in("busybox env | busybox grep ^AWS_").lines().toList()) {
            inside = inside.with(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        assertThat(inside.endpoint()).matches("http://[0-9.]+:9000");
        String url = inside.aws("s3", "presign", "s3://photos/aws/note.txt")
                .succeeded()
                .strip();
        assertThat(in("busybox wget -qO /data/note '" + url + "'; busybox cat /data/note; echo \" $BUCKET_NAME\""))
                .isEqualTo("a note photos\n");
        assertThat(zone.statemesh("buckets", "delete", "photos", "--force", "--yes")
                        .err())
                .contains("SM-POLICY-001", "application/diary");

        ok("deploy", "diary", "--bucket", "");
        assertThat(in("busybox cat /data/note; echo \" $BUCKET_NAME\"")).isEqualTo("a note \n");
    }

    @Test
    @Order(5)
    void anotherProjectsKeyGetsNothing() {
        zone.createProject("neighbour");
        ok("buckets", "create", "photos", "--project", "neighbour");
        BucketClient neighbour = BucketClient.of(zone.owner(), "neighbour", "photos", "default");

        assertThat(neighbour.aws("s3", "ls", "s3://photos", "--recursive").out())
                .isEmpty();
        assertThat(neighbour
                        .with("AWS_ENDPOINT_URL_S3", photos.endpoint())
                        .aws("s3", "ls", "s3://photos")
                        .err())
                .contains("InvalidAccessKeyId");
        assertThat(zone.admin()
                        .statemesh("projects", "delete", "neighbour", "--yes")
                        .err())
                .contains("still has buckets");

        ok("buckets", "delete", "photos", "--yes", "--project", "neighbour");
        ok("deleted", "purge", "photos", "--yes", "--project", "neighbour");
        await().untilAsserted(() -> assertThat(
                        zone.kubectl("get", "pods,applications,pvc,secrets", "-n", "neighbour", "-o", "name")
                                .succeeded())
                .isEmpty());
    }

    @Test
    @Order(6)
    void keysAndQuotasApplyAsSoonAsTheCommandEnds() {
        String note = files.resolve("note.txt").toString();
        List<String> server = Replicas.containers(zone, SERVER);
        ok("buckets", "create", "small", "--quota", "1Mi");
        ok("buckets", "keys", "small", "--create", "reader", "--permission", "read-only");
        BucketClient writer = BucketClient.of(zone.owner(), "default", "small", "default");
        BucketClient reader = BucketClient.of(zone.owner(), "default", "small", "reader");

        writer.aws("s3", "cp", note, "s3://small").succeeded();
        assertThat(writer.aws("s3", "cp", files.resolve("large.bin").toString(), "s3://small")
                        .err())
                .contains("QuotaExceeded");
        assertThat(writer.aws("s3", "ls", "s3://photos").err()).contains("AccessDenied");
        assertThat(reader.aws("s3", "cp", note, "s3://small").err()).contains("AccessDenied");
        assertThat(reader.aws("s3", "ls", "s3://small").succeeded()).contains("note.txt");

        ok("buckets", "keys", "small", "--revoke", "reader");
        assertThat(reader.aws("s3", "ls", "s3://small").err()).contains("InvalidAccessKeyId");
        ok("buckets", "keys", "small", "--rotate", "default");
        assertThat(writer.aws("s3", "ls", "s3://small").err()).contains("SignatureDoesNotMatch");

        assertThat(zone.statemesh("buckets", "delete", "small", "--yes").err()).contains("is not empty");
        assertThat(ok("buckets", "info", "small")).contains("Ready", "6 B of 1Mi");
        ok("buckets", "delete", "small", "--force", "--yes");
        assertThat(ok("buckets", "list", "-o", "name")).isEqualTo("photos\n");
        assertThat(Replicas.containers(zone, SERVER)).isEqualTo(server);
    }

    @Test
    @Order(7)
    void volumeGrowsForAnUploadThatIsLargerThanIt() {
        List<String> server = Replicas.containers(zone, SERVER);
        photos.boto("large", "1040").succeeded();

        await().untilAsserted(() -> assertThat(zone.statemesh("buckets", "info", "photos", "-o", "json")
                        .json()
                        .at("/status/sizeBytes")
                        .asLong())
                .isGreaterThan(1L << 30));
        assertThat(Replicas.containers(zone, SERVER)).isEqualTo(server);
    }

    /** Runs the CLI with the keys of the bucket and a passphrase for backups. */
    final Shell.Result volumes(String... arguments) {
        return photos.with("STATEMESH_BACKUP_PASSPHRASE", "a passphrase for a test")
                .run(Stream.concat(Stream.of(Shell.statemesh(), "volumes"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    final String in(String script) {
        return ok("apps", "exec", "diary", "--", "sh", "-ec", script);
    }

    private void assertSameFiles(Path copy) {
        zone.shell().run("diff", "-r", files.toString(), copy.toString()).succeeded();
    }
}
