// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

class VersioningTest extends ServerTest {
    private Response delete(String target) {
        return s3.to("DELETE", target).send().succeeded();
    }

    private List<String> versionIds() {
        return s3.to("GET", "?versions").send().all("VersionId");
    }

    /** go-gitea/gitea#28714: programs did not start on a store that refused this request. */
    @Test
    void unversionedBucketHasNoStatus() {
        assertThat(s3.sdk().getBucketVersioning(get -> get.bucket(BUCKET)).status())
                .isNull();
    }

    @Test
    void deletingAMarkerOrAVersionRestoresTheOneBefore() throws IOException {
        s3.put("a", "zero");
        s3.versioning("Enabled");
        String one = s3.put("a", "one").versionId();
        String marker = delete("/a").versionId();
        s3.restart();

        assertThat(versionIds()).containsExactly(marker, one, "null");
        Response hidden = s3.to("GET", "/a").send();
        assertThat(hidden.outcome()).isEqualTo("404 NoSuchKey");
        assertThat(hidden.header("x-amz-delete-marker")).isEqualTo("true");
        assertThat(s3.to("GET", "/a?versionId=" + marker).send().outcome()).isEqualTo("405 MethodNotAllowed");
        assertThat(s3.to("GET", "/a?versionId=null").send().text()).isEqualTo("zero");

        delete("/a?versionId=" + marker);
        assertThat(s3.get("a")).isEqualTo("one");
        delete("/a?versionId=" + one);
        assertThat(s3.get("a")).isEqualTo("zero");
        assertThat(s3.keys()).containsExactly("a");
        assertThat(s3.usage().bytes()).isEqualTo(4);
    }

    /** seaweedfs/seaweedfs#9845: each deletion in a suspended bucket added another marker. */
    @Test
    void suspendedBucketHasOneNullVersionPerKey() {
        s3.versioning("Enabled");
        String kept = s3.put("a", "kept").versionId();
        s3.versioning("Suspended");

        delete("/a");
        delete("/a");
        assertThat(versionIds()).containsExactly("null", kept);
        assertThat(s3.put("a", "new").versionId()).isNull();
        assertThat(versionIds()).containsExactly("null", kept);
        assertThat(s3.get("a")).isEqualTo("new");
    }

    /** seaweedfs/seaweedfs#10571: a deleted folder object was still served, and had two latest versions. */
    @Test
    void folderObjectHasVersionsLikeAnyOther() {
        s3.versioning("Enabled");
        s3.put("dir/", "");
        s3.put("dir/a", "text");
        delete("/dir/");

        assertThat(s3.get("dir/")).isEqualTo("NoSuchKey");
        assertThat(s3.keys()).containsExactly("dir/a");
        assertThat(s3.to("GET", "?versions").send().all("IsLatest")).containsExactly("true", "false", "true");
    }

    /** seaweedfs/seaweedfs#7505: a copy from a versioned bucket got an internal name. #10207: a delete marker was copied as an empty object. */
    @Test
    void copyReadsTheLatestOrTheNamedVersion() {
        s3.versioning("Enabled");
        String first = s3.put("a", "first").versionId();
        delete("/a");

        assertThat(s3.request("PUT", "/foreign/b")
                        .headers("x-amz-copy-source", "photos/a")
                        .send()
                        .outcome())
                .isEqualTo("404 NoSuchKey");
        s3.request("PUT", "/foreign/b")
                .headers("x-amz-copy-source", "photos/a?versionId=" + first)
                .send()
                .succeeded();
        assertThat(s3.request("GET", "/foreign").send().all("Key")).containsExactly("b");
        assertThat(s3.request("GET", "/foreign/b").send().text()).isEqualTo("first");
    }

    @Test
    void deletingEachPageOfVersionsEmptiesTheBucket() throws IOException {
        s3.put("a", "before versioning");
        s3.versioning("Enabled");
        Stream.of("a", "a", "b", "b", "b").forEach(key -> s3.put(key, "text"));

        for (ObjectVersion version : s3.sdk()
                .listObjectVersionsPaginator(list -> list.bucket(BUCKET).maxKeys(1))
                .versions()) {
            delete("/" + version.key() + "?versionId=" + version.versionId());
        }

        assertThat(versionIds()).isEmpty();
        assertThat(s3.usage().objects()).isZero();
    }

    @Test
    void newestVersionWinsAfterTheClockGoesBack() throws IOException {
        s3.versioning("Enabled");
        s3.put("a", "older");
        s3.advance(Duration.ofDays(-1));
        s3.restart();
        s3.put("a", "newer");

        assertThat(s3.get("a")).isEqualTo("newer");
    }
}
