// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.UUID;
import net.statemesh.acceptance.BucketClient;
import net.statemesh.acceptance.Shell;

/** The owner fills a bucket with the AWS CLI, shares an object by a presigned URL, checks the content with rclone, and publishes a page. */
final class BucketsJourney extends Journey implements Journey.WithFinish {
    /** The AWS CLI uploads a file of this size in parts. */
    private static final int LARGE_BYTES = 9 << 20;

    private static final String HOME_PAGE = "a home page";
    private static final String WEBSITE =
            "<WebsiteConfiguration><IndexDocument><Suffix>index.html</Suffix></IndexDocument></WebsiteConfiguration>";

    private BucketClient client;
    private BucketClient admin;
    private Path files;
    private String presigned;

    BucketsJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws IOException {
        owner().ok("buckets", "create", "photos", Shell.LONG_TIMEOUT);
        client = BucketClient.of(owner(), customer.name(), "photos", "default");
        files = write("files/note.txt", "a note").getParent();
        byte[] large = new byte[LARGE_BYTES];
        new Random(1).nextBytes(large);
        Files.write(files.resolve("large.bin"), large);

        client.aws("s3", "sync", files.toString(), "s3://photos").succeeded();

        presigned =
                client.aws("s3", "presign", "s3://photos/note.txt").succeeded().strip();

        owner().ok("buckets", "keys", "photos", "--create", "admin", "--permission", "admin");
        admin = BucketClient.of(owner(), customer.name(), "photos", "admin");
    }

    /** curl starts much faster than the AWS CLI. */
    private void put(BucketClient sender, String bucket, String target, String body, String header) {
        owner().curl(
                        sender.endpoint() + "/" + bucket + target,
                        "--fail-with-body",
                        "--request",
                        "PUT",
                        "--aws-sigv4",
                        "aws:amz:us-east-1:s3",
                        "--user",
                        sender.variables().get("AWS_ACCESS_KEY_ID") + ":"
                                + sender.variables().get("AWS_SECRET_ACCESS_KEY"),
                        "--header",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "--header",
                        header,
                        "--data-binary",
                        body)
                .succeeded();
    }

    @Override
    void verify() {
        awaitPage(presigned, "a note");
        assertThat(owner().curl(client.endpoint() + "/photos/note.txt").succeeded())
                .contains("AccessDenied");
        write("files/" + UUID.randomUUID(), "a later note");
        rclone("copy", "--ignore-existing");
        rclone("check", "--download");
    }

    /** These steps come last, because the upgrade test performs the journey with a release that has no websites. */
    @Override
    public void finish() {
        // After an upgrade, the zone may still be replacing the object server.
        eventually(() -> put(admin, "photos", "?website=", WEBSITE, "content-type: application/xml"));
        put(client, "photos", "/index.html", HOME_PAGE, "x-amz-acl: public-read");
        assertThat(owner().statemesh("buckets", "update", "photos", "--no-public-read")
                        .all())
                .startsWith("exit 0")
                .contains("still public");

        String website = client.endpoint().replace("://", "://photos.");
        awaitPage(website + "/", HOME_PAGE);
        assertThat(owner().curl(website + "/note.txt").succeeded()).contains("AccessDenied");
        rotateTheKey();
        deleteAndRestore();
    }

    /** The first bucket keeps the server running, so this takes seconds. */
    private void deleteAndRestore() {
        owner().ok("buckets", "create", "scans", "--public-read", Shell.LONG_TIMEOUT);
        put(
                BucketClient.of(owner(), customer.name(), "scans", "default"),
                "scans",
                "/scan.txt",
                "a scan",
                "content-type: text/plain");
        String scan = client.endpoint() + "/scans/scan.txt";
        awaitPage(scan, "a scan");

        owner().ok("buckets", "delete", "scans", "--force", "--yes");
        assertThat(owner().curl(scan).succeeded()).doesNotContain("a scan");

        owner().ok("deleted", "restore", "scans", Shell.LONG_TIMEOUT);
        awaitPage(scan, "a scan");
    }

    private void rotateTheKey() {
        BucketClient old = client;
        owner().ok("buckets", "keys", "photos", "--rotate", "default");
        client = BucketClient.of(owner(), customer.name(), "photos", "default");
        assertThat(client.variables().get("AWS_ACCESS_KEY_ID"))
                .as("the ID by which policies name the key")
                .isEqualTo(old.variables().get("AWS_ACCESS_KEY_ID"));
        put(client, "photos", "/rotated.txt", "a new secret", "content-type: text/plain");
        assertThat(owner().curl(presigned).succeeded()).contains("SignatureDoesNotMatch");
    }

    private void rclone(String command, String option) {
        String remote = ":s3,provider=Other,env_auth,endpoint='" + client.endpoint() + "':photos";
        // With AWS_CA_BUNDLE, rclone 1.60 fails to start.
        client.with("AWS_CA_BUNDLE", "")
                .run("rclone", "--ca-cert", client.authority(), command, option, files.toString(), remote)
                .succeeded();
    }
}
