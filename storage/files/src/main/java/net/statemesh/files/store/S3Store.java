// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.s3.S3Access;
import net.statemesh.s3.S3Connection;
import net.statemesh.s3.S3Folder;
import org.jspecify.annotations.Nullable;

/**
 * An S3 bucket. It connects on first use, so that a process can start and serve its caches while the bucket is
 * unreachable.
 */
public final class S3Store implements ObjectStore {
    /** Few, because the callers have deadlines and repeat requests themselves. */
    private static final int MAX_ATTEMPTS = 3;

    private final FileSystemAccess access;
    private @Nullable S3Folder folder;

    public S3Store(FileSystemAccess access) {
        this.access = access;
    }

    private synchronized S3Folder folder() throws IOException {
        if (folder == null) {
            S3Access keys = access.s3();
            if (Stream.of(keys.region(), keys.accessKey(), keys.secretKey())
                    .anyMatch(text -> text == null || text.isBlank())) {
                throw new IOException(
                        "the region, the access key or the secret key is empty: set AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
            }
            folder = new S3Folder("bucket URL", access.url(), keys, access.privateEndpoints(), new S3Connection() {
                @Override
                protected int maxAttempts() {
                    return S3Store.MAX_ATTEMPTS;
                }
            });
        }
        return folder;
    }

    @Override
    public Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return folder().get(name, maxBytes);
    }

    @Override
    public Optional<byte[]> get(String name, long offset, int length, @Nullable String etag) throws IOException {
        return folder().get(name, offset, length, etag);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        folder().put(name, content);
    }

    @Override
    public void delete(String name) throws IOException {
        folder().delete(name);
    }

    @Override
    public void list(String prefix, boolean shallow, Predicate<S3Folder.Listed> visitor) throws IOException {
        folder().list(prefix, shallow, visitor);
    }

    @Override
    public synchronized void close() {
        if (folder != null) {
            folder.close();
        }
    }
}
