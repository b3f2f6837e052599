// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreFileTest {
    @TempDir
    Path data;

    @TempDir
    Path work;

    private static void create(ObjectStore store, int number, String value) throws InterruptedException {
        ObjectNode object = JsonNodeFactory.instance.objectNode().put("value", value);
        object.putObject("metadata");
        ObjectKey key = new ObjectKey("secrets", "default", "%05d".formatted(number));
        assertThat(store.submit(Write.create(key, object)).join()).isInstanceOf(WriteResult.Done.class);
    }

    /** The writes fill the write-ahead log several times, so copies overlap checkpoints and restarts of the log. */
    @Test
    void copyOfARunningStoreHasEveryAcknowledgedWriteAndNoGap() throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        try (ObjectStore store = ObjectStore.open(data)) {
            FutureTask<Void> writing = new FutureTask<>(() -> {
                for (int number = 0; number < 150; number++) {
                    create(store, number, "x".repeat(100_000));
                    acknowledged.incrementAndGet();
                }
                return null;
            });
            Thread.startVirtualThread(writing);
            boolean isLast;
            do {
                isLast = writing.isDone();
                int before = acknowledged.get();
                Path copy = StoreFile.copy(data, work);
                try (StoreFile file = StoreFile.open(copy)) {
                    List<String> names =
                            file.keys("secrets").stream().map(ObjectKey::name).toList();
                    assertThat(names)
                            .hasSizeGreaterThanOrEqualTo(before)
                            .isEqualTo(IntStream.range(0, names.size())
                                    .mapToObj("%05d"::formatted)
                                    .toList());
                }
                Files.delete(copy);
            } while (!isLast);
            writing.get();
        }
    }

    @Test
    void copyKeepsNothingOfADeletedSecret() throws Exception {
        try (ObjectStore store = ObjectStore.open(data)) {
            create(store, 1, "destroyed-key".repeat(2000));
            create(store, 2, "live-key");
            store.submit(Write.remove(store.get(new ObjectKey("secrets", "default", "00001"))))
                    .join();
        }

        String bytes = Files.readString(StoreFile.copy(data, work), StandardCharsets.ISO_8859_1);

        assertThat(List.of(bytes.contains("live-key"), bytes.contains("destroyed-key")))
                .containsExactly(true, false);
    }

    @Test
    void missingEmptyOrDamagedStoreIsNotCopied() throws Exception {
        Path file = data.resolve(StoreFile.NAME);
        assertThatThrownBy(() -> StoreFile.copy(data, work)).isInstanceOf(NoSuchFileException.class);
        Files.createFile(file);
        assertThatThrownBy(() -> StoreFile.copy(data, work)).hasMessageContaining("no such table");

        try (ObjectStore store = ObjectStore.open(data)) {
            create(store, 1, "x".repeat(50_000));
        }
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 4096, 8192, (byte) 7);
        Files.write(file, bytes);
        assertThatThrownBy(() -> StoreFile.copy(data, work)).hasMessageMatching("(?s).*(damaged|malformed).*");
    }
}
