// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;

class ObjectLockTest extends ServerTest {
    private static final String BYPASS = "x-amz-bypass-governance-retention";

    @BeforeEach
    void enableObjectLock() {
        s3.declare(new Declaration.Bucket(BUCKET, BUCKET, 0, 0, false, true, false));
    }

    private String inDays(int days) {
        return s3.now().plus(Duration.ofDays(days)).toString();
    }

    /** Returns the target of a version that is retained for ten days. */
    private String retained(String mode) {
        return "/a?versionId="
                + s3.put("a", "kept", "x-amz-object-lock-mode", mode, "x-amz-object-lock-retain-until-date", inDays(10))
                        .versionId();
    }

    private int retain(String target, String mode, int days) {
        return s3.to("PUT", target + "&retention")
                .headers(BYPASS, "true")
                .body("<Retention><Mode>" + mode + "</Mode><RetainUntilDate>" + inDays(days)
                        + "</RetainUntilDate></Retention>")
                .send()
                .status();
    }

    private int delete(String target, Declaration.Key key) {
        return s3.to("DELETE", target).as(key).headers(BYPASS, "true").send().status();
    }

    @Test
    void nothingRemovesAComplianceVersionBeforeItsTime() throws IOException {
        String version = retained("COMPLIANCE");

        assertThat(delete(version, TestServer.ADMIN)).isEqualTo(403);
        assertThat(s3.to("POST", "?delete")
                        .headers(BYPASS, "true")
                        .body("<Delete><Object><Key>a</Key><VersionId>" + version.split("=", 2)[1]
                                + "</VersionId></Object></Delete>")
                        .send()
                        .all("Code"))
                .containsExactly("AccessDenied");
        assertThat(retain(version, "COMPLIANCE", 1)).isEqualTo(403);
        assertThat(retain(version, "GOVERNANCE", 20)).isEqualTo(403);
        assertThat(s3.to("PUT", version + "&retention")
                        .headers(BYPASS, "true")
                        .body("<Retention/>")
                        .send()
                        .status())
                .isEqualTo(403);
        s3.declare(Declaration.Bucket.named(BUCKET));
        assertThat(s3.to("PUT", "?versioning")
                        .body("<VersioningConfiguration><Status>Suspended</Status></VersioningConfiguration>")
                        .send()
                        .outcome())
                .isEqualTo("409 InvalidBucketState");
        s3.put("a", "newer");
        s3.configure(
                "lifecycle",
                LifecycleTest.rule(
                        "",
                        "<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration>"));
        assertThat(retain(version, "COMPLIANCE", 20)).isEqualTo(200);
        s3.restart();

        s3.advance(Duration.ofDays(19));
        assertThat(s3.to("GET", version).send().text()).isEqualTo("kept");
        s3.advance(Duration.ofDays(2));
        assertThat(s3.to("GET", version).send().outcome()).isEqualTo("404 NoSuchVersion");
    }

    @Test
    void onlyAnAdminKeyThatAsksBypassesGovernance() {
        String version = retained("GOVERNANCE");

        assertThat(delete(version, TestServer.WRITER)).isEqualTo(403);
        assertThat(s3.to("DELETE", version).send().status()).isEqualTo(403);
        assertThat(delete(version, TestServer.ADMIN)).isEqualTo(204);
    }

    @Test
    void onlyAnAdminKeyReleasesALegalHold() {
        String version = "/a?versionId="
                + s3.put("a", "kept", "x-amz-object-lock-legal-hold", "ON").versionId();
        Request release = s3.to("PUT", version + "&legal-hold").body("<LegalHold><Status>OFF</Status></LegalHold>");

        assertThat(delete(version, TestServer.ADMIN)).isEqualTo(403);
        assertThat(release.as(TestServer.WRITER).send().status()).isEqualTo(403);
        release.as(TestServer.ADMIN).send().succeeded();
        assertThat(delete(version, TestServer.WRITER)).isEqualTo(204);
    }

    @Test
    void defaultRetentionCoversUploadsCopiesAndMultipartUploads() {
        s3.sdk()
                .putObjectLockConfiguration(put -> put.bucket(BUCKET)
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(retention ->
                                        retention.mode("COMPLIANCE").days(2)))));
        s3.put("a", "text");
        s3.put("b", "", "x-amz-copy-source", "photos/a");
        String upload = "/c?uploadId=" + s3.to("POST", "/c?uploads").send().one("UploadId");
        String etag = s3.to("PUT", upload + "&partNumber=1").body("text").send().header("etag");
        s3.to("POST", upload)
                .body("<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + etag
                        + "</ETag></Part></CompleteMultipartUpload>")
                .send()
                .succeeded();

        for (String key : List.of("a", "b", "c")) {
            var head = s3.sdk().headObject(get -> get.bucket(BUCKET).key(key));
            assertThat(head.objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
            assertThat(head.objectLockRetainUntilDate()).isBetween(Instant.parse(inDays(1)), Instant.parse(inDays(2)));
        }
    }

    @Test
    void bucketWithoutObjectLockRefusesALock() {
        assertThat(s3.request("PUT", "/foreign/a")
                        .headers("x-amz-object-lock-legal-hold", "ON")
                        .send()
                        .outcome())
                .isEqualTo("400 InvalidRequest");
    }

    @Test
    void deletedBucketIsErasedOnlyAfterItsRetention() throws IOException {
        retained("COMPLIANCE");
        s3.server().declare(TestServer.declaration(1, List.of(BUCKET)));

        s3.advance(Duration.ofDays(9));
        s3.server().store().reclaim();
        assertThat(s3.usage())
                .extracting(Status.Bucket::state, Status.Bucket::objects)
                .containsExactly(Status.State.LOCKED, 1L);

        s3.advance(Duration.ofDays(2));
        s3.server().store().reclaim();
        assertThat(s3.usage()).isNull();
    }
}
