// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.objects.TestServer.BUCKET;
import static net.statemesh.objects.TestServer.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.objects.protocol.ByteRange;
import net.statemesh.objects.protocol.Hashes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;

class ObjectsTest extends ServerTest {
    private static final int RACERS = 16;

    /** The sizes lie around the limit for content in the database, and around the blocks of a data file. */
    @Test
    void contentOfEverySizeSurvivesARestart() throws IOException {
        List<Integer> sizes = List.of(0, 1, 65_535, 65_536, 65_537, 131_072, 131_073, 300_000);
        for (int size : sizes) {
            String etag = s3.sdk()
                    .putObject(put -> put.bucket(BUCKET).key("k" + size), RequestBody.fromBytes(bytes(size, size)))
                    .eTag();
            assertThat(etag)
                    .isEqualTo(
                            '"' + HexFormat.of().formatHex(Hashes.digest("MD5").digest(bytes(size, size))) + '"');
        }
        s3.restart();

        for (int size : sizes) {
            assertThat(s3.sdk()
                            .getObjectAsBytes(get -> get.bucket(BUCKET).key("k" + size))
                            .asByteArray())
                    .isEqualTo(bytes(size, size));
        }
        assertThat(s3.usage().bytes())
                .isEqualTo(sizes.stream().mapToLong(size -> size).sum());
    }

    @Test
    @Tag("slow")
    void keysAreByteStrings() {
        List<String> keys = List.of(
                "a//b",
                "a/b",
                "a",
                "../a",
                "a/",
                "/a",
                "./a",
                "a/../a",
                ".",
                "..",
                "A",
                "a b",
                "a+b",
                "a%2Fb",
                "a%20b",
                "a?b#c",
                "a\\b",
                "a&<>\"'",
                " a ",
                "a\nb",
                "a\rb",
                "a\0b",
                "\u00e9",
                "e\u0301",
                "\uff5e",
                "\ud83d\ude00",
                "../foreign/a",
                "x".repeat(1024));
        keys.forEach(key -> s3.sdk().putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromString(key)));

        for (String key : keys) {
            assertThat(s3.sdk()
                            .getObjectAsBytes(get -> get.bucket(BUCKET).key(key))
                            .asUtf8String())
                    .isEqualTo(key);
        }
        assertThat(s3.sdk()
                        .listObjectsV2(list -> list.bucket(BUCKET).encodingType("url"))
                        .contents())
                .extracting(S3Object::key)
                .containsExactlyElementsOf(
                        keys.stream().sorted(ListingTest.BY_BYTES).toList());
        assertThat(s3.request("GET", "/foreign").send().all("Key")).isEmpty();
    }

    @Test
    void invalidKeysAreRefused() {
        assertThat(s3.to("PUT", "/" + "%C3%A9".repeat(513)).send().outcome()).isEqualTo("400 KeyTooLongError");
        assertThat(s3.to("PUT", "/a%FF").send().outcome()).isEqualTo("400 InvalidURI");
        assertThat(s3.keys()).isEmpty();
    }

    @Test
    void headersAndMetadataAreReturnedAsStored() {
        s3.put(
                "a",
                "text",
                "Content-Type",
                "text/plain",
                "Content-Encoding",
                "gzip",
                "Cache-Control",
                "max-age=5",
                "x-amz-meta-Owner",
                "two  spaces");

        assertThat(s3.to("HEAD", "/a").send().headers())
                .containsAllEntriesOf(Map.of(
                        "content-type",
                        "text/plain",
                        "content-encoding",
                        "gzip",
                        "cache-control",
                        "max-age=5",
                        "x-amz-meta-owner",
                        "two  spaces",
                        "content-length",
                        "4"));
        assertThat(s3.to("GET", "/a?response-content-type=text%2Fcsv").send().header("content-type"))
                .isEqualTo("text/csv");
        assertThat(s3.to("GET", "/a?response-content-type=a%0D%0Ab").send().outcome())
                .isEqualTo("400 InvalidArgument");
        assertThat(s3.to("PUT", "/a")
                        .headers("x-amz-meta-a", "x".repeat(2048))
                        .send()
                        .outcome())
                .isEqualTo("400 MetadataTooLarge");
    }

    @Test
    void rangesFollowS3() {
        s3.put("a", "0123456789");
        Map<String, String> expected = Map.of(
                "bytes=2-4",
                "206 bytes 2-4/10 234",
                "bytes=8-",
                "206 bytes 8-9/10 89",
                "bytes=-3",
                "206 bytes 7-9/10 789",
                "bytes=-30",
                "206 bytes 0-9/10 0123456789",
                "bytes=9-9999999999999999999",
                "206 bytes 9-9/10 9",
                "bytes=10-",
                "416 bytes */10 InvalidRange",
                "bytes=-0",
                "416 bytes */10 InvalidRange",
                "bytes=4-2",
                "200 null 0123456789",
                "bytes=0-1,3-4",
                "200 null 0123456789");

        expected.forEach((range, outcome) -> {
            Response response = s3.to("GET", "/a").headers("Range", range).send();
            assertThat(response.status() + " " + response.header("content-range") + " " + response.textOrCode())
                    .as(range)
                    .isEqualTo(outcome);
        });
    }

    @Test
    void conditionalReadsFollowRfc9110() {
        String etag = s3.put("a", "text").header("etag");
        String modified = s3.to("HEAD", "/a").send().header("last-modified");
        String past = "Sat, 01 Jan 2000 00:00:00 GMT";

        assertThat(read("If-Match", etag)).isEqualTo(200);
        assertThat(read("If-Match", "\"other\"")).isEqualTo(412);
        assertThat(read("If-None-Match", "\"other\", " + etag)).isEqualTo(304);
        assertThat(read("If-Modified-Since", modified)).isEqualTo(304);
        assertThat(read("If-Unmodified-Since", past)).isEqualTo(412);
        assertThat(read("If-Match", etag, "If-Unmodified-Since", past)).isEqualTo(200);
        assertThat(read("If-None-Match", "\"other\"", "If-Modified-Since", modified))
                .isEqualTo(200);
        assertThat(read("Range", "bytes=0-0", "If-Range", etag)).isEqualTo(206);
        assertThat(read("Range", "bytes=0-0", "If-Range", "\"other\"")).isEqualTo(200);
    }

    /** A cache or a compressing proxy weakens the entity tag that a browser sends back. */
    @Test
    void weakEntityTagMatchesOnlyInIfNoneMatch() {
        String weak = "W/" + s3.put("a", "text").header("etag");

        assertThat(read("If-None-Match", weak)).isEqualTo(304);
        assertThat(read("If-Match", weak)).isEqualTo(412);
    }

    private int read(String... headers) {
        return s3.to("GET", "/a").headers(headers).send().status();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 100_000})
    void oneOfSixteenRacingConditionalPutsWins(int size) throws Exception {
        String etag = race(size, "If-None-Match", "*");
        race(size + 1, "If-Match", etag);

        assertThat(s3.usage().bytes()).isEqualTo(size + 1);
        await().until(() -> s3.dataFiles().size() == (size > 65_536 ? 1 : 0));
    }

    /** All requests have passed the early check of their headers before any sends its body. */
    private String race(int size, String header, String value) throws Exception {
        CyclicBarrier admitted = new CyclicBarrier(RACERS);
        List<Callable<Integer>> racers = IntStream.range(0, RACERS)
                .<Callable<Integer>>mapToObj(racer -> () -> {
                    try (Socket socket = s3.to("PUT", "/lock")
                            .headers(header, value, "Expect", "100-continue")
                            .body(bytes(racer, size))
                            .open(wire -> wire.substring(0, wire.length() - size))) {
                        assertThat(socket.getInputStream().readNBytes(25))
                                .asString(UTF_8)
                                .startsWith("HTTP/1.1 100");
                        admitted.await();
                        socket.getOutputStream().write(bytes(racer, size));
                        socket.shutdownOutput();
                        return Response.parse(socket.getInputStream().readAllBytes())
                                .status();
                    }
                })
                .toList();
        List<Integer> statuses;
        try (ExecutorService threads = Executors.newFixedThreadPool(RACERS)) {
            statuses = threads.invokeAll(racers).stream().map(Future::resultNow).toList();
        }
        assertThat(statuses).containsOnly(200, 412).containsOnlyOnce(200);
        Response stored = s3.to("GET", "/lock").send();
        assertThat(stored.body()).isEqualTo(bytes(statuses.indexOf(200), size));
        return stored.header("etag");
    }

    /** seaweedfs/seaweedfs#8802: deletions and the destinations of copies ignored their conditions. */
    @Test
    void conditionsApplyToDeletionsAndCopies() {
        String etag = s3.put("a", "first").header("etag");
        s3.put("b", "second");

        assertThat(s3.to("PUT", "/missing").headers("If-Match", etag).send().outcome())
                .isEqualTo("404 NoSuchKey");
        assertThat(s3.to("PUT", "/a")
                        .headers("x-amz-copy-source", "photos/b", "If-None-Match", "*")
                        .send()
                        .status())
                .isEqualTo(412);
        assertThat(s3.to("PUT", "/a")
                        .headers("x-amz-copy-source", "photos/b", "x-amz-copy-source-if-match", etag)
                        .send()
                        .status())
                .isEqualTo(412);
        assertThat(s3.to("DELETE", "/b").headers("If-Match", etag).send().status())
                .isEqualTo(412);
        assertThat(List.of(s3.get("a"), s3.get("b"))).containsExactly("first", "second");
        assertThat(s3.to("DELETE", "/a").headers("If-Match", etag).send().status())
                .isEqualTo(204);
        assertThat(s3.keys()).containsExactly("b");
    }

    @Test
    void copyKeepsOrReplacesMetadataAndOutlivesItsSource() throws IOException {
        String source = "a b+c?versionId=%/\u00e9";
        s3.sdk()
                .putObject(
                        put -> put.bucket(BUCKET)
                                .key(source)
                                .metadata(Map.of("k", "old"))
                                .tagging("t=1"),
                        RequestBody.fromBytes(bytes(1, 100_000)));

        s3.sdk()
                .copyObject(copy -> copy.sourceBucket(BUCKET)
                        .sourceKey(source)
                        .destinationBucket(BUCKET)
                        .destinationKey("copy"));
        s3.sdk().deleteObject(delete -> delete.bucket(BUCKET).key(source));
        assertThat(s3.to("HEAD", "/copy").send().headers())
                .containsEntry("x-amz-meta-k", "old")
                .containsEntry("x-amz-tagging-count", "1");

        assertThat(s3.to("PUT", "/copy")
                        .headers("x-amz-copy-source", "/photos/copy")
                        .send()
                        .outcome())
                .isEqualTo("400 InvalidRequest");
        s3.put(
                "copy",
                "",
                "x-amz-copy-source",
                "/photos/copy",
                "x-amz-metadata-directive",
                "REPLACE",
                "x-amz-meta-k",
                "new");
        assertThat(s3.dataFiles()).hasSize(1);
        Response copy = s3.to("GET", "/copy").send();
        assertThat(copy.body()).isEqualTo(bytes(1, 100_000));
        assertThat(copy.header("x-amz-meta-k")).isEqualTo("new");
    }

    @Test
    void downloadSurvivesTheDeletionOfItsObject() throws IOException {
        byte[] content = bytes(1, 1 << 20);
        s3.to("PUT", "/a").body(content).send().succeeded();
        var store = s3.server().store();

        try (var open = store.versions()
                .open(store.buckets().get(BUCKET), "a", null, 0, (version, _) -> new ByteRange(0, version.size()))) {
            s3.to("DELETE", "/a").send().succeeded();
            assertThat(s3.dataFiles()).hasSize(1);
            assertThat(open.stream().readAllBytes()).isEqualTo(content);
        }
        assertThat(s3.dataFiles()).isEmpty();
    }

    @Test
    void interruptedUploadChangesNothing() throws IOException {
        s3.put("a", "kept");

        for (int size : List.of(100, 200_000)) {
            assertThat(s3.to("PUT", "/a")
                            .body(bytes(1, size))
                            .send(wire -> wire.substring(0, wire.length() - 1))
                            .status())
                    .isZero();
        }
        s3.configure("policy", PolicyTest.policy(PolicyTest.statement("Allow", "*", "s3:PutObject", "/*", "")));
        assertThat(s3.to("PUT", "/a")
                        .as(null)
                        .send(wire -> wire.replace("Content-Length: 0\r\n", ""))
                        .outcome())
                .isEqualTo("411 MissingContentLength");
        assertThat(s3.get("a")).isEqualTo("kept");
        assertThat(s3.dataFiles()).isEmpty();
    }

    @Test
    void batchDeletionReportsEachKey() {
        List<String> keys = List.of(" a ", "a&b", "a\rb");
        keys.forEach(key -> s3.put(key, "text"));
        s3.put("a", "kept");

        var result = s3.sdk()
                .deleteObjects(delete -> delete.bucket(BUCKET)
                        .delete(list -> list.objects(Stream.concat(keys.stream(), Stream.of("missing"))
                                .map(key -> ObjectIdentifier.builder().key(key).build())
                                .toList())));

        assertThat(result.deleted())
                .extracting(deleted -> deleted.key())
                .containsExactly(" a ", "a&b", "a\rb", "missing");
        assertThat(s3.keys()).containsExactly("a");
    }

    @Test
    void tagsAreReplacedAsAWhole() {
        s3.put("a", "text", "x-amz-tagging", "b=x%26y&a=");
        assertThat(s3.sdk().getObjectTagging(get -> get.bucket(BUCKET).key("a")).tagSet())
                .extracting(tag -> tag.key() + "=" + tag.value())
                .containsExactly("a=", "b=x&y");

        String tags = "<Tagging><TagSet><Tag><Key>c</Key><Value>1</Value></Tag></TagSet></Tagging>";
        s3.to("PUT", "/a?tagging").body(tags).send().succeeded();
        s3.configure("tagging", tags);
        assertThat(s3.to("GET", "/a?tagging").send().all("Key")).containsExactly("c");
        assertThat(s3.to("GET", "?tagging").send().all("Key")).containsExactly("c");
        s3.to("DELETE", "/a?tagging").send().succeeded();
        assertThat(s3.to("GET", "/a?tagging").send().succeeded().all("Key")).isEmpty();
        assertThat(s3.get("a")).isEqualTo("text");

        String eleven = IntStream.range(0, 11).mapToObj(i -> "k" + i + "=v").collect(Collectors.joining("&"));
        assertThat(s3.to("PUT", "/a").headers("x-amz-tagging", eleven).send().outcome())
                .isEqualTo("400 InvalidTag");
    }

    @Test
    void virtualHostedAndPathStyleReachTheSameObject() {
        s3.request("PUT", "/_statemesh/a")
                .host("photos.objects.test:8443")
                .body("text")
                .send()
                .succeeded();

        assertThat(s3.request("GET", "/photos/_statemesh/a")
                        .host("objects.test")
                        .send()
                        .text())
                .isEqualTo("text");
        assertThat(s3.request("GET", "/?list-type=2")
                        .host("photos.objects.test")
                        .send()
                        .all("Key"))
                .containsExactly("_statemesh/a");
        assertThat(s3.request("GET", "/a").host("missing.objects.test").send().outcome())
                .isEqualTo("404 NoSuchBucket");
    }
}
