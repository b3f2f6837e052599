// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LifecycleTest extends ServerTest {
    private static final String AFTER_TEN_DAYS = "<Expiration><Days>10</Days></Expiration>";

    static String rule(String filter, String actions) {
        return "<LifecycleConfiguration><Rule><ID>rule</ID><Status>Enabled</Status><Filter>" + filter + "</Filter>"
                + actions + "</Rule></LifecycleConfiguration>";
    }

    @Test
    void onlyObjectsThatMatchTheWholeFilterExpire() throws IOException {
        s3.configure(
                "lifecycle",
                rule(
                        "<And><Prefix>logs/</Prefix><Tag><Key>t</Key><Value>1</Value></Tag><ObjectSizeGreaterThan>2</ObjectSizeGreaterThan></And>",
                        AFTER_TEN_DAYS));
        assertThat(s3.put("logs/due", "text", "x-amz-tagging", "t=1").header("x-amz-expiration"))
                .contains("00:00:00 GMT", "rule-id=\"rule\"");
        s3.put("logs/small", "ab", "x-amz-tagging", "t=1");
        s3.put("logs/untagged", "text");
        s3.put("other", "text", "x-amz-tagging", "t=1");
        s3.restart();

        s3.advance(Duration.ofDays(10).minusMinutes(5));
        assertThat(s3.keys()).hasSize(4);
        s3.advance(Duration.ofDays(1).plusMinutes(5));
        assertThat(s3.keys()).containsExactly("logs/small", "logs/untagged", "other");
    }

    @Test
    void disabledAndRemovedRulesDoNothing() {
        s3.put("a", "text");
        s3.configure("lifecycle", rule("", AFTER_TEN_DAYS).replace("Enabled", "Disabled"));
        assertThat(s3.sdk()
                        .getBucketLifecycleConfiguration(get -> get.bucket(BUCKET))
                        .rules())
                .extracting(each -> each.expiration().days())
                .containsExactly(10);
        s3.advance(Duration.ofDays(20));
        s3.configure("lifecycle", rule("", AFTER_TEN_DAYS));
        s3.to("DELETE", "?lifecycle").send().succeeded();
        s3.advance(Duration.ofDays(20));

        assertThat(s3.keys()).containsExactly("a");
    }

    @Test
    void noncurrentVersionsAgeFromTheirReplacementAndTheNewestAreKept() {
        s3.versioning("Enabled");
        List<String> versions = Stream.of("1", "2", "3")
                .map(content -> s3.put("a", content).versionId())
                .toList();
        s3.advance(Duration.ofDays(100));
        String latest = s3.put("a", "4").versionId();

        s3.configure(
                "lifecycle",
                rule(
                        "",
                        "<NoncurrentVersionExpiration><NoncurrentDays>5</NoncurrentDays><NewerNoncurrentVersions>2</NewerNoncurrentVersions></NoncurrentVersionExpiration>"));
        s3.advance(Duration.ofDays(1));
        assertThat(versionIds()).containsExactly(latest, versions.get(2), versions.get(1));

        s3.configure(
                "lifecycle",
                rule(
                        "",
                        "<NoncurrentVersionExpiration><NoncurrentDays>5</NoncurrentDays></NoncurrentVersionExpiration>"));
        s3.advance(Duration.ofDays(1));
        assertThat(versionIds()).containsExactly(latest, versions.get(2));
    }

    /** Removing a marker that still hides a version would bring the object back. */
    @Test
    void expiryAddsAMarkerThatStaysWhileItHidesAVersion() {
        s3.versioning("Enabled");
        String version = s3.put("a", "text").versionId();
        s3.configure("lifecycle", rule("", AFTER_TEN_DAYS));

        s3.advance(Duration.ofDays(12));
        s3.advance(Duration.ofDays(12));
        assertThat(s3.keys()).isEmpty();
        assertThat(versionIds()).hasSize(2).endsWith(version);

        s3.to("DELETE", "/a?versionId=" + version).send().succeeded();
        s3.advance(Duration.ZERO);
        assertThat(versionIds()).isEmpty();
    }

    @Test
    void abandonedUploadsAreAbortedByRuleOrAfterThirtyDays() {
        s3.configure(
                "lifecycle",
                rule(
                        "<Prefix>tmp/</Prefix>",
                        "<AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation></AbortIncompleteMultipartUpload>"));
        Stream.of("/tmp/a", "/b")
                .forEach(key -> s3.to("POST", key + "?uploads").send().succeeded());

        s3.advance(Duration.ofDays(29));
        assertThat(s3.to("GET", "?uploads").send().all("Key")).containsExactly("b");
        s3.advance(Duration.ofDays(2));
        assertThat(s3.to("GET", "?uploads").send().succeeded().all("Key")).isEmpty();
    }

    private List<String> versionIds() {
        return s3.to("GET", "?versions").send().succeeded().all("VersionId");
    }
}
