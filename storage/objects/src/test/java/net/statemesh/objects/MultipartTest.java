// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.objects.TestServer.BUCKET;
import static net.statemesh.objects.TestServer.bytes;
import static net.statemesh.objects.TestServer.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.CRC32;
import net.statemesh.objects.protocol.Hashes;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.Part;

class MultipartTest extends ServerTest {
    private static final byte[] LARGE = bytes(1, TestServer.PART_BYTES);
    private static final byte[] SMALL = "the end".getBytes(UTF_8);
    private static final byte[] WHOLE = ByteBuffer.allocate(LARGE.length + SMALL.length)
            .put(LARGE)
            .put(SMALL)
            .array();

    private String create() {
        return s3.sdk()
                .createMultipartUpload(create -> create.bucket(BUCKET).key("a"))
                .uploadId();
    }

    private CompletedPart upload(String id, int number, byte[] content) {
        var part = s3.sdk()
                .uploadPart(
                        put -> put.bucket(BUCKET).key("a").uploadId(id).partNumber(number),
                        RequestBody.fromBytes(content));
        return CompletedPart.builder()
                .partNumber(number)
                .eTag(part.eTag())
                .checksumCRC32(part.checksumCRC32())
                .build();
    }

    private CompleteMultipartUploadResponse complete(String id, CompletedPart... parts) {
        return s3.sdk()
                .completeMultipartUpload(complete ->
                        complete.bucket(BUCKET).key("a").uploadId(id).multipartUpload(all -> all.parts(parts)));
    }

    /** The SDK verifies the checksum that it receives. */
    private byte[] download() {
        return s3.sdk()
                .getObjectAsBytes(get -> get.bucket(BUCKET).key("a").checksumMode(ChecksumMode.ENABLED))
                .asByteArrayUnsafe();
    }

    private static byte[] md5(byte[] content) {
        return Hashes.digest("MD5").digest(content);
    }

    /**
     * ceph/ceph#17323: repeated parts leaked their space. zhaofengli/attic#267: Garage refused the checksums of parts if the upload had
     * named no algorithm.
     */
    @Test
    void partsCanBeReorderedReplacedAndLeftOut() throws IOException {
        String id = create();
        CompletedPart last = upload(id, 10_000, SMALL);
        upload(id, 3, bytes(2, 100_000));
        upload(id, 5, bytes(3, 100_000));
        s3.restart();
        CompletedPart first = upload(id, 3, LARGE);
        assertThat(s3.sdk()
                        .listPartsPaginator(list ->
                                list.bucket(BUCKET).key("a").uploadId(id).maxParts(2))
                        .parts())
                .extracting(Part::partNumber)
                .containsExactly(3, 5, 10_000);

        String etag = complete(id, first, last).eTag();

        assertThat(etag)
                .isEqualTo('"'
                        + HexFormat.of()
                                .formatHex(md5(ByteBuffer.allocate(32)
                                        .put(md5(LARGE))
                                        .put(md5(SMALL))
                                        .array())) + "-2\"");
        assertThat(Arrays.mismatch(download(), WHOLE)).isEqualTo(-1);
        assertThat(s3.to("GET", "/a").headers("Range", "bytes=-9").send().body())
                .isEqualTo(Arrays.copyOfRange(WHOLE, WHOLE.length - 9, WHOLE.length));
        Response second = s3.to("GET", "/a?partNumber=2").send();
        assertThat(second.body()).isEqualTo(SMALL);
        assertThat(second.header("x-amz-mp-parts-count")).isEqualTo("2");
        assertThat(s3.usage().bytes()).isEqualTo(WHOLE.length);
        assertThat(s3.dataFiles()).hasSize(1);
    }

    /** ceph/ceph#57257: a failed completion deleted the upload. */
    @Test
    void refusedCompletionLeavesTheUploadUsable() {
        s3.put("a", "old");
        String id = create();
        CompletedPart one = upload(id, 1, SMALL);
        CompletedPart two = upload(id, 2, SMALL);

        assertThat(errorOf(() -> complete(id, one, two))).isEqualTo("400 EntityTooSmall");
        assertThat(errorOf(() -> complete(id, two, one))).isEqualTo("400 InvalidPartOrder");
        assertThat(errorOf(() -> complete(id, one.toBuilder().eTag("other").build())))
                .isEqualTo("400 InvalidPart");
        assertThat(errorOf(() -> s3.sdk()
                        .completeMultipartUpload(complete -> complete.bucket(BUCKET)
                                .key("a")
                                .uploadId(id)
                                .ifNoneMatch("*")
                                .multipartUpload(all -> all.parts(one)))))
                .isEqualTo("412 PreconditionFailed");
        assertThat(s3.get("a")).isEqualTo("old");

        complete(id, two);
        assertThat(download()).isEqualTo(SMALL);
    }

    /** ceph/ceph#16767: racing completions lost the parts. #41678: a completion left a delete marker. */
    @Test
    void repeatedCompletionCreatesOneVersion() throws InterruptedException {
        s3.versioning("Enabled");
        String id = create();
        CompletedPart part = upload(id, 1, SMALL);

        List<String> versions;
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            versions =
                    threads
                            .invokeAll(Collections.<Callable<String>>nCopies(
                                    4, () -> complete(id, part).versionId()))
                            .stream()
                            .map(Future::resultNow)
                            .distinct()
                            .toList();
        }

        assertThat(s3.to("GET", "?versions").send().all("VersionId")).hasSize(1).isEqualTo(versions);
        assertThat(errorOf(() -> s3.sdk()
                        .abortMultipartUpload(
                                abort -> abort.bucket(BUCKET).key("a").uploadId(id))))
                .isEqualTo("404 NoSuchUpload");
        assertThat(download()).isEqualTo(SMALL);
    }

    /** seaweedfs/seaweedfs#10583: the completed object stayed hidden behind a null delete marker. */
    @Test
    void completionReplacesANullDeleteMarker() {
        s3.versioning("Suspended");
        s3.to("DELETE", "/a").send().succeeded();
        String id = create();

        complete(id, upload(id, 1, SMALL));

        assertThat(download()).isEqualTo(SMALL);
        assertThat(s3.to("GET", "?versions").send().all("IsLatest")).containsExactly("true");
    }

    @Test
    void crcOfTheWholeObjectIsCombinedFromItsParts() {
        CRC32 crc = new CRC32();
        crc.update(WHOLE);
        String expected = Base64.getEncoder()
                .encodeToString(
                        ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
        String id = s3.sdk()
                .createMultipartUpload(create -> create.bucket(BUCKET)
                        .key("a")
                        .checksumAlgorithm(ChecksumAlgorithm.CRC32)
                        .checksumType(ChecksumType.FULL_OBJECT))
                .uploadId();
        CompletedPart[] parts = {upload(id, 1, LARGE), upload(id, 2, SMALL)};

        assertThat(errorOf(() -> s3.sdk()
                        .completeMultipartUpload(complete -> complete.bucket(BUCKET)
                                .key("a")
                                .uploadId(id)
                                .checksumCRC32("AAAAAQ==")
                                .multipartUpload(all -> all.parts(parts)))))
                .isEqualTo("400 BadDigest");
        assertThat(complete(id, parts).checksumCRC32()).isEqualTo(expected);
        assertThat(download()).hasSameSizeAs(WHOLE);
    }

    @Test
    void compositeChecksumIsMarkedSoThatClientsDoNotCompareIt() {
        String id = s3.sdk()
                .createMultipartUpload(
                        create -> create.bucket(BUCKET).key("a").checksumAlgorithm(ChecksumAlgorithm.CRC32))
                .uploadId();
        CompletedPart part = upload(id, 1, SMALL);

        assertThat(complete(id, part).checksumCRC32()).endsWith("-1");
        assertThat(download()).isEqualTo(SMALL);
        var attributes = s3.sdk()
                .getObjectAttributes(get -> get.bucket(BUCKET)
                        .key("a")
                        .objectAttributes(ObjectAttributes.CHECKSUM, ObjectAttributes.OBJECT_PARTS));
        assertThat(attributes.checksum().checksumType()).isEqualTo(ChecksumType.COMPOSITE);
        assertThat(attributes.objectParts().parts())
                .extracting(each -> each.checksumCRC32())
                .containsExactly(part.checksumCRC32());
    }

    @Test
    void partIsCopiedFromARangeOfTheNamedVersion() {
        s3.versioning("Enabled");
        String version = s3.put("source", "0123456789").versionId();
        s3.put("source", "newer");
        String id = create();

        String etag = s3.sdk()
                .uploadPartCopy(copy -> copy.sourceBucket(BUCKET)
                        .sourceKey("source")
                        .sourceVersionId(version)
                        .copySourceRange("bytes=2-6")
                        .destinationBucket(BUCKET)
                        .destinationKey("a")
                        .uploadId(id)
                        .partNumber(1))
                .copyPartResult()
                .eTag();
        complete(id, CompletedPart.builder().partNumber(1).eTag(etag).build());

        assertThat(s3.get("a")).isEqualTo("23456");
    }

    /** ceph/ceph#43862: the marker of a listing of uploads did not advance. */
    @Test
    void uploadsOfOneKeyAreListedInPagesAndAborted() throws IOException {
        List<String> ids = List.of(create(), create(), create());
        upload(ids.getFirst(), 1, bytes(1, 100_000));
        assertThat(s3.to("GET", "/b?uploadId=" + ids.getFirst()).send().outcome())
                .isEqualTo("404 NoSuchUpload");
        assertThat(s3.request("GET", "/foreign/a?uploadId=" + ids.getFirst())
                        .send()
                        .outcome())
                .isEqualTo("404 NoSuchUpload");

        List<String> aborted = new ArrayList<>();
        for (MultipartUpload upload : s3.sdk()
                .listMultipartUploadsPaginator(list -> list.bucket(BUCKET).maxUploads(1))
                .uploads()) {
            s3.to("DELETE", "/a?uploadId=" + upload.uploadId()).send().succeeded();
            aborted.add(upload.uploadId());
        }

        assertThat(aborted).isEqualTo(ids);
        assertThat(s3.usage().bytes()).isZero();
        assertThat(s3.dataFiles()).isEmpty();
    }
}
