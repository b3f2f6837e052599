// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.ObjectStore;

/**
 * The data objects in the subfolders from {@code first} up to but excluding {@code end}. Their names are random, so
 * equal ranges hold about equally many.
 */
record ObjectRange(int first, int end) {
    private static final int SUBFOLDERS = 256;

    /** Splits all objects into ranges of about {@code maxObjects} or fewer. */
    static List<ObjectRange> split(ObjectStore store, int maxObjects) throws IOException {
        AtomicLong objects = new AtomicLong();
        store.list(ObjectId.FOLDER, false, _ -> objects.incrementAndGet() > 0);
        int count = Math.clamp(Math.ceilDiv(objects.get(), maxObjects), 1, SUBFOLDERS);
        return IntStream.range(0, count)
                .mapToObj(i -> new ObjectRange(i * SUBFOLDERS / count, (i + 1) * SUBFOLDERS / count))
                .toList();
    }

    boolean contains(ObjectId object) {
        return object.subfolder() >= first && object.subfolder() < end;
    }

    void list(ObjectStore store, BiConsumer<ObjectId, Long> visitor) throws IOException {
        List<String> prefixes = end - first == SUBFOLDERS
                ? List.of("")
                : IntStream.range(first, end).mapToObj("%02x/"::formatted).toList();
        for (String prefix : prefixes) {
            store.list(ObjectId.FOLDER + prefix, false, listed -> {
                ObjectId.parse(prefix + listed.name())
                        .filter(this::contains)
                        .ifPresent(object -> visitor.accept(object, listed.sizeBytes()));
                return true;
            });
        }
    }
}
