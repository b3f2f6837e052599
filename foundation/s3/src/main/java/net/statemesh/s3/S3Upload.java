// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A multipart upload that keeps one part in memory. The object appears with {@link #complete}, and closing without it discards the parts. */
public final class S3Upload implements Closeable {
    /** Some stores require parts of equal size. */
    private static final int PART_BYTES = 32 << 20;

    private static final int MAX_PARTS = 10_000;

    private final S3Folder folder;
    private final S3Client client;
    private final String bucket;
    private final String key;
    private final String name;
    private final String id;
    private final ByteBuffer part = ByteBuffer.allocate(PART_BYTES);
    private final List<CompletedPart> parts = new ArrayList<>();
    private boolean isComplete;

    S3Upload(S3Folder folder, S3Client client, String bucket, String key, String name) throws IOException {
        this.folder = folder;
        this.client = client;
        this.bucket = bucket;
        this.key = key;
        this.name = name;
        id = folder.exchange(
                        "write",
                        name,
                        () -> client.createMultipartUpload(
                                request -> request.bucket(bucket).key(key)))
                .uploadId();
    }

    /** Closing the stream has no effect. */
    public OutputStream content() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                int done = 0;
                while (done < length) {
                    if (!part.hasRemaining()) {
                        sendPart();
                    }
                    int count = Math.min(length - done, part.remaining());
                    part.put(bytes, offset + done, count);
                    done += count;
                }
            }
        };
    }

    private void sendPart() throws IOException {
        int number = parts.size() + 1;
        if (number > MAX_PARTS) {
            throw new IOException(name + " exceeds the limit of " + (((long) MAX_PARTS * PART_BYTES) >> 30) + " GiB");
        }
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(part.array(), 0, part.position()),
                part.position(),
                "application/octet-stream");
        String etag = folder.exchange(
                        "write",
                        name,
                        () -> client.uploadPart(
                                request -> request.bucket(bucket)
                                        .key(key)
                                        .uploadId(id)
                                        .partNumber(number),
                                body))
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        part.clear();
    }

    public void complete() throws IOException {
        sendPart();
        folder.exchange(
                "write",
                name,
                () -> client.completeMultipartUpload(request ->
                        request.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(parts))));
        isComplete = true;
    }

    @Override
    public void close() throws IOException {
        if (!isComplete) {
            folder.exchange(
                    "delete",
                    name,
                    () -> client.abortMultipartUpload(
                            request -> request.bucket(bucket).key(key).uploadId(id)));
        }
    }
}
