// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import net.statemesh.objects.declaration.Declaration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

class SignatureTest extends ServerTest {
    private static final Declaration.Key WRONG_SECRET = new Declaration.Key("admin", "another-secret", Map.of(), false);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String LONG_TEXT = "a".repeat(140_000) + "needle";

    /** guardian/giant#779: Garage refused the signed chunks with a trailer that the Java and .NET SDKs send. */
    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, true"})
    void streamedBodyIsDecodedAndVerified(boolean isSigned, boolean hasTrailer) {
        Request request = s3.to("PUT", "/a").body(LONG_TEXT).streamed(isSigned, hasTrailer);

        assertThat(request.send(wire -> wire.replace("needle", "noodle")).outcome())
                .isEqualTo(isSigned ? "403 SignatureDoesNotMatch" : "400 BadDigest");
        assertThat(s3.keys()).isEmpty();

        request.send().succeeded();
        Response stored = s3.to("GET", "/a").send();
        assertThat(stored.text()).isEqualTo(LONG_TEXT);
        assertThat(stored.headers()).doesNotContainKey("content-encoding");
    }

    /** minio/minio#21103 and CVE-2026-41145: an upload with an unsigned trailer was accepted with any secret. */
    @Test
    void wrongSecretIsRefusedInEveryForm() {
        Supplier<Request> put = () -> s3.to("PUT", "/a").as(WRONG_SECRET).body("text");
        for (Request request : List.of(
                put.get(),
                put.get().presigned(HOUR),
                put.get().streamed(true, false),
                put.get().streamed(false, true),
                put.get().presigned(HOUR).headers("x-amz-content-sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER"))) {
            assertThat(request.send().outcome()).isEqualTo("403 SignatureDoesNotMatch");
        }
        assertThat(s3.keys()).isEmpty();
    }

    @Test
    void changedRequestIsRefused() {
        Request request = s3.to("PUT", "/first").headers("x-amz-meta-a", "one").body("needle");

        assertThat(request.send(wire -> wire.replace("/first", "/other")).outcome())
                .isEqualTo("403 SignatureDoesNotMatch");
        assertThat(request.send(wire -> wire.replace("/first", "/first?tagging"))
                        .outcome())
                .isEqualTo("403 SignatureDoesNotMatch");
        assertThat(request.send(wire -> wire.replace(": one", ": two")).outcome())
                .isEqualTo("403 SignatureDoesNotMatch");
        assertThat(request.send(wire -> wire.replace("needle", "noodle")).outcome())
                .isEqualTo("400 XAmzContentSHA256Mismatch");
        assertThat(s3.keys()).isEmpty();
    }

    /** chainguard-forks/minio#38 and CVE-2026-54330 in Ceph RGW: an unsigned header turned an upload URL into a copy. */
    @Test
    void presignedUploadCannotBecomeACopy() {
        s3.put("secret", "text");

        assertThat(s3.to("PUT", "/a")
                        .presigned(HOUR)
                        .send(wire -> wire.replaceFirst("\r\n", "\r\nx-amz-copy-source: photos/secret\r\n"))
                        .outcome())
                .isEqualTo("403 AccessDenied");
        assertThat(s3.keys()).containsExactly("secret");
    }

    @Test
    void presignedUrlWorksUntilItExpires() {
        s3.to("PUT", "/a%20b").body("text").presigned(HOUR).send().succeeded();
        Request download = s3.to("GET", "/a%20b").presigned(HOUR);

        s3.advance(HOUR.minusMinutes(5));
        assertThat(download.send().text()).isEqualTo("text");
        s3.advance(Duration.ofMinutes(6));
        assertThat(download.send().outcome()).isEqualTo("403 AccessDenied");
        assertThat(download.send(wire -> wire.replace("Expires=3600", "Expires=9600"))
                        .outcome())
                .isEqualTo("403 SignatureDoesNotMatch");
    }

    @Test
    void skewedClockIsNamed() {
        assertThat(s3.to("GET", "").at(s3.now().minusSeconds(1000)).send().outcome())
                .isEqualTo("403 RequestTimeTooSkewed");
        assertThat(s3.to("GET", "").at(s3.now().minusSeconds(600)).send().status())
                .isEqualTo(200);
    }

    /** bauer-group/IP-HomeassistantS3CompatibleBackup#1: Garage refused clients that signed for their default region. */
    @Test
    void everyRegionIsAccepted() {
        assertThat(s3.to("GET", "")
                        .signing(sign -> sign.putProperty(AwsV4HttpSigner.REGION_NAME, "auto"))
                        .send()
                        .status())
                .isEqualTo(200);
    }

    /** processone/ejabberd-contrib#319: Garage took an upload to a path with an empty bucket name for CreateBucket. */
    @Test
    void cachedSignerAcceptsNoMalformedCredential() {
        s3.put("a", "text");

        for (String credential : List.of("/$1/s3/aws4_request", "admin/$1/ec2/aws4_request", "admin/$1/s3", "admin")) {
            assertThat(s3.to("GET", "/a")
                            .send(wire -> wire.replaceFirst("admin/(\\d+/us-east-1)/s3/aws4_request", credential))
                            .outcome())
                    .isEqualTo("400 AuthorizationHeaderMalformed");
        }
    }

    @Test
    void changedOrRevokedKeyIsRefusedInTheNextRequest() {
        Declaration.Key changed = new Declaration.Key("admin", "another-secret", TestServer.ADMIN.buckets(), false);
        s3.put("a", "text");

        declareOnly(changed);
        assertThat(s3.get("a")).isEqualTo("SignatureDoesNotMatch");
        assertThat(s3.to("GET", "/a").as(changed).send().text()).isEqualTo("text");

        declareOnly(TestServer.READER);
        assertThat(s3.to("GET", "/a").as(changed).send().outcome()).isEqualTo("403 InvalidAccessKeyId");
    }

    private void declareOnly(Declaration.Key key) {
        List<Declaration.Bucket> buckets = List.of(Declaration.Bucket.named(TestServer.BUCKET));
        s3.server().declare(new Declaration(1, "us-east-1", List.of(), buckets, List.of(key), List.of()));
    }

    @Test
    void emptyBucketNameCreatesNothing() {
        assertThat(s3.request("PUT", "//photo.jpg").body("text").send().outcome())
                .isEqualTo("501 NotImplemented");
        assertThat(s3.request("GET", "/").send().all("Name")).containsExactly("foreign", "photos");
    }

    /** The values are the check values of each algorithm for the digits 1 to 9. */
    @Test
    void checksumsAreVerifiedStoredAndReturned() {
        Map.of(
                        "crc32",
                        "cbf43926",
                        "crc32c",
                        "e3069283",
                        "crc64nvme",
                        "ae8b14860a799888",
                        "sha1",
                        "f7c3bc1d808e04732adf679965ccc34ca7ae3441",
                        "sha256",
                        "15e2b0d3c33891ebb0f1ef609ec419420c20e320ce94c65fbc8c3312448eb225")
                .forEach((algorithm, hex) -> {
                    String header = "x-amz-checksum-" + algorithm;
                    String value =
                            Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));

                    assertThat(s3.put("a", "123456789", header, value).header(header))
                            .isEqualTo(value);
                    assertThat(s3.to("PUT", "/a")
                                    .headers(header, value)
                                    .body("123456780")
                                    .send()
                                    .outcome())
                            .isEqualTo("400 BadDigest");
                    Request get = s3.to("GET", "/a").headers("x-amz-checksum-mode", "ENABLED");
                    assertThat(get.send().headers())
                            .containsEntry(header, value)
                            .containsEntry("x-amz-checksum-type", "FULL_OBJECT");
                    // A client would compare the checksum of the whole object with the range.
                    assertThat(get.headers("Range", "bytes=0-1").send().headers())
                            .doesNotContainKey(header);
                });
        assertThat(s3.to("PUT", "/a")
                        .headers("Content-MD5", "A".repeat(22) + "==")
                        .body("text")
                        .send()
                        .outcome())
                .isEqualTo("400 BadDigest");
        assertThat(s3.get("a")).isEqualTo("123456789");
    }
}
