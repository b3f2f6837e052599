// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;
import org.jspecify.annotations.Nullable;

/** Records in the unsigned order of their keys. */
public interface Records {
    /** Bounds the memory of a scan, because a record can hold staged data. */
    int PAGE = 128;

    /** The keys from {@code from} up to but excluding {@code to}. */
    record Range(Bytes from, Bytes to) {
        public Range after(Bytes key) {
            return new Range(new Bytes(Arrays.copyOf(key.array(), key.length() + 1)), to);
        }
    }

    @Nullable
    Bytes get(Bytes key);

    /** Returns the first rows of a range. It returns fewer than {@code limit} only if there are no more. */
    List<Row> scan(Range range, int limit);

    /** Announces that these keys are about to be read, which saves round trips. */
    default void prefetch(List<Bytes> keys) {}

    default <T> Optional<T> find(Bytes key, Class<T> type) {
        return Optional.ofNullable(get(key)).map(value -> Cbor.decode(value, type));
    }

    /** Iterates over a range of any size, one page at a time. */
    default Iterable<Row> all(Range range) {
        return () -> new Iterator<>() {
            private List<Row> page = scan(range, PAGE);
            private int next;

            @Override
            public boolean hasNext() {
                if (next == PAGE) {
                    page = scan(range.after(page.getLast().key()), PAGE);
                    next = 0;
                }
                return next < page.size();
            }

            @Override
            public Row next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return page.get(next++);
            }
        };
    }
}
