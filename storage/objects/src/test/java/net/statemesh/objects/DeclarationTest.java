// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static net.statemesh.objects.TestServer.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Status;
import net.statemesh.objects.protocol.Json;
import org.junit.jupiter.api.Test;

/** What a controller can do: declare buckets and quotas, delete buckets, and read their usage. */
class DeclarationTest extends ServerTest {
    private static final String TOKEN = "t".repeat(32);
    private static final Declaration.Bucket PHOTOS = Declaration.Bucket.named(BUCKET);

    private Request admin(String method, String name) {
        return s3.request(method, "/_statemesh/" + name).as(null).headers("X-Statemesh-Token", TOKEN);
    }

    private String put(String key, int size) {
        return s3.to("PUT", "/" + key).body(new byte[size]).send().outcome();
    }

    @Test
    void adminEndpointNeedsTheToken() throws IOException {
        assertThat(admin("GET", "status").send().status()).isEqualTo(403);
        Files.writeString(s3.folder.resolve("token"), "");
        assertThat(admin("GET", "status")
                        .headers("X-Statemesh-Token", "")
                        .send()
                        .status())
                .isEqualTo(403);
        Files.writeString(s3.folder.resolve("token"), TOKEN + "\n");
        assertThat(s3.request("GET", "/_statemesh/status").send().status()).isEqualTo(403);
        s3.put("a", "text");

        assertThat(Json.read(admin("GET", "status").send().body(), Status.class).buckets())
                .contains(new Status.Bucket(BUCKET, BUCKET, Status.State.ACTIVE, 4, 1, 1));
        assertThat(s3.request("GET", "/_statemesh/ready").as(null).send().status())
                .isEqualTo(200);
    }

    @Test
    void staleOrInvalidDeclarationChangesNothing() throws IOException {
        Files.writeString(s3.folder.resolve("token"), TOKEN);
        admin("PUT", "declaration")
                .body(TestServer.declaration(5, List.of(), PHOTOS).toJson())
                .send()
                .succeeded();
        s3.put("a", "text");
        byte[] stale = TestServer.declaration(4, List.of(BUCKET)).toJson();

        assertThat(admin("PUT", "declaration").body(stale).send().status()).isEqualTo(409);
        Response invalid = admin("PUT", "declaration")
                .body(
                        "{\"generation\":6,\"keys\":[{\"accessKeyId\":\"key\",\"secretAccessKey\":\"hunter2-hunter2\",\"bukets\":{}}]}")
                .send();
        assertThat(invalid.status()).isEqualTo(400);
        assertThat(invalid.text()).contains("keys[0].bukets").doesNotContain("hunter2");
        Files.write(s3.folder.resolve("declaration"), stale);
        s3.restart();

        assertThat(s3.get("a")).isEqualTo("text");
    }

    @Test
    void dataBelongsToTheUidAndIsErasedOnlyOnRequest() throws IOException {
        put("a", 100_000);
        s3.to(
                        "PUT",
                        "/b?partNumber=1&uploadId="
                                + s3.to("POST", "/b?uploads").send().one("UploadId"))
                .body(new byte[100_000])
                .send()
                .succeeded();

        s3.declare();
        assertThat(s3.get("a")).isEqualTo("NoSuchBucket");
        s3.declare(new Declaration.Bucket(BUCKET, "another-uid", 0, 0, false, false, false));
        assertThat(s3.keys()).isEmpty();
        assertThat(s3.dataFiles()).hasSize(2);
        s3.declare(PHOTOS);
        assertThat(s3.keys()).containsExactly("a");

        s3.server().declare(TestServer.declaration(1, List.of(BUCKET)));
        assertThat(s3.dataFiles()).isEmpty();
        assertThat(s3.usage()).isNull();
    }

    @Test
    void quotasAreExactAndCountVersionsAndParts() throws IOException {
        s3.declare(new Declaration.Bucket(BUCKET, BUCKET, 100, 2, false, false, false));

        assertThat(List.of(put("a", 60), put("b", 41), put("b", 40), put("a", 60), put("a", 50), put("c", 0)))
                .containsExactly("200", "403 QuotaExceeded", "200", "200", "200", "403 QuotaExceeded");
        String part =
                "b?partNumber=1&uploadId=" + s3.to("POST", "/b?uploads").send().one("UploadId");
        assertThat(List.of(put(part, 11), put(part, 10))).containsExactly("403 QuotaExceeded", "200");
        s3.versioning("Enabled");
        assertThat(put("a", 1)).isEqualTo("403 QuotaExceeded");
        s3.to("DELETE", "/a").send().succeeded();
        assertThat(s3.usage())
                .extracting(Status.Bucket::bytes, Status.Bucket::objects)
                .containsExactly(100L, 2L);
    }

    @Test
    void racingWritesCannotExceedAQuota() throws Exception {
        s3.declare(new Declaration.Bucket(BUCKET, BUCKET, 500_000, 0, false, false, false));

        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            List<Callable<String>> writes = IntStream.range(0, 16)
                    .<Callable<String>>mapToObj(i -> () -> put("k" + i, 100_000))
                    .toList();
            assertThat(threads.invokeAll(writes))
                    .extracting(Future::resultNow)
                    .containsOnly("200", "403 QuotaExceeded");
        }

        assertThat(s3.keys()).hasSize(5);
        assertThat(s3.dataFiles()).hasSize(5);
    }
}
