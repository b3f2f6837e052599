// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import java.io.IOException;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.statemesh.s3.S3Folder;
import org.jspecify.annotations.Nullable;

/** The file system's folder in a bucket. */
public interface ObjectStore extends AutoCloseable {
    Optional<byte[]> get(String name, int maxBytes) throws IOException;

    /** Returns a range, or empty if the object does not exist. With an ETag, a changed object fails with status 412. */
    Optional<byte[]> get(String name, long offset, int length, @Nullable String etag) throws IOException;

    void put(String name, byte[] content) throws IOException;

    void delete(String name) throws IOException;

    /** Follows {@link S3Folder#list}. */
    void list(String prefix, boolean shallow, Predicate<S3Folder.Listed> visitor) throws IOException;

    /** Returns the names below a prefix, without it. */
    default NavigableSet<String> names(String prefix) throws IOException {
        NavigableSet<String> names = new TreeSet<>();
        list(prefix, false, object -> {
            names.add(object.name());
            return true;
        });
        return names;
    }

    @Override
    void close();
}
