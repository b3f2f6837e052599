// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveCopyTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path root;

    @Test
    void copyDuringWritesAndFlushesHasEveryEarlierWriteAndNoPartialOne() throws Exception {
        AtomicInteger written = new AtomicInteger();
        try (RocksStore store = RocksStore.open(root.resolve("store"));
                ExecutorService writer = Executors.newSingleThreadExecutor()) {
            write(store, written);
            for (int round = 0; round < 8; round++) {
                int before = written.get();
                Future<?> writing = writer.submit(() -> {
                    IntStream.range(0, 50).forEach(_ -> write(store, written));
                    store.copyTo(root.resolve("flushed-" + before));
                    write(store, written);
                    return null;
                });
                LiveCopy.write(root.resolve("store"), root.resolve("copy-" + round));
                writing.get();

                try (RocksStore copy = RocksStore.open(root.resolve("copy-" + round))) {
                    assertThat(copy.get(Table.ACCOUNTS, KEY)).isEqualTo(copy.get(Table.HEADERS, KEY));
                    assertThat(ByteBuffer.wrap(copy.get(Table.ACCOUNTS, KEY)).getInt())
                            .isGreaterThanOrEqualTo(before);
                }
            }
        }
    }

    @Test
    void missingStoreIsAnError() {
        assertThatThrownBy(() -> LiveCopy.write(root.resolve("store"), root.resolve("copy")))
                .hasMessageContaining("is incomplete");
    }

    private static void write(RocksStore store, AtomicInteger written) {
        byte[] value =
                ByteBuffer.allocate(4096).putInt(written.incrementAndGet()).array();
        store.write(new Writes().put(Table.ACCOUNTS, KEY, value).put(Table.HEADERS, KEY, value), Durability.PROCESS);
    }
}
