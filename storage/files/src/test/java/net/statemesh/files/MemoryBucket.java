// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.s3.S3Folder;
import org.jspecify.annotations.Nullable;

/** A bucket in memory, whose requests can be made to fail. */
final class MemoryBucket implements ObjectStore {
    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    final AtomicInteger reads = new AtomicInteger();

    /** Selects the requests that fail, such as {@code put data/...} or {@code list data/}. */
    volatile Predicate<String> failing = _ -> false;

    List<String> dataObjects() {
        return objects.keySet().stream()
                .filter(name -> name.startsWith(ObjectId.FOLDER))
                .toList();
    }

    @Override
    public Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return get(name, 0, maxBytes, null);
    }

    @Override
    public Optional<byte[]> get(String name, long offset, int length, @Nullable String etag) throws IOException {
        admit("get " + name);
        reads.incrementAndGet();
        return Optional.ofNullable(objects.get(name))
                .map(content -> Arrays.copyOfRange(content, (int) Math.min(offset, content.length), (int)
                        Math.min(offset + length, content.length)));
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        admit("put " + name);
        objects.put(name, content.clone());
    }

    @Override
    public void delete(String name) throws IOException {
        admit("delete " + name);
        objects.remove(name);
    }

    /** A failing listing breaks off after its first object. */
    @Override
    public void list(String prefix, boolean shallow, Predicate<S3Folder.Listed> visitor) throws IOException {
        for (Map.Entry<String, byte[]> object :
                objects.subMap(prefix, prefix + Character.MAX_VALUE).entrySet()) {
            if (!visitor.test(new S3Folder.Listed(
                    object.getKey().substring(prefix.length()), object.getValue().length, Instant.EPOCH, ""))) {
                return;
            }
            admit("list " + prefix);
        }
    }

    private void admit(String request) throws IOException {
        if (failing.test(request)) {
            throw new IOException("the store failed to " + request);
        }
    }

    @Override
    public void close() {}
}
