// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.util.Objects.requireNonNull;
import static net.statemesh.files.Samples.assertFails;
import static net.statemesh.files.Samples.noise;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Errno;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adjacent blocks share a request to the bucket, but not its failures. */
class ReadAheadTest {
    private static final int SLOT = Block.MAX_BYTES;
    private static final long HEAP_BYTES = 256L << 20;

    @TempDir
    Path folder;

    @AutoClose
    final InProcessService service = new InProcessService();

    ReadAheadTest() throws IOException {}

    private TestClient connect(String name) throws IOException, InterruptedException {
        return service.connect(folder.resolve(name), Duration.ofMinutes(1), HEAP_BYTES);
    }

    /** Stores four slots in each object, and opens the file on another client. */
    private TestClient.OpenFile store(byte[] content) throws IOException, InterruptedException {
        TestClient writer = connect("writer");
        for (int from = 0; from < content.length; from += 4 * SLOT) {
            writer.write("file", from, Arrays.copyOfRange(content, from, from + 4 * SLOT));
        }
        return connect("reader").open("file");
    }

    private static void assertReads(TestClient.OpenFile file, byte[] content, int slot, int slots) {
        byte[] read = new byte[slots * SLOT];
        file.fs().read(file.inode(), file.handle(), (long) slot * SLOT, MemorySegment.ofArray(read));
        assertThat(Arrays.mismatch(read, 0, read.length, content, slot * SLOT, (slot + slots) * SLOT))
                .isEqualTo(-1);
    }

    @Test
    void sequentialReaderRequestsWholeObjectsOnceItsWindowHasGrown() throws Exception {
        byte[] content = noise(20 * SLOT);
        TestClient.OpenFile file = store(content);

        for (int slot = 0; slot < 20; slot++) {
            assertReads(file, content, slot, 1);
        }

        // The first two objects take five requests, and the others one each.
        assertThat(service.bucket.reads).hasValue(5 + 3);
    }

    @Test
    void blocksAreRequestedSeparatelyAfterTheirSharedRequestHasFailed() throws Exception {
        byte[] content = noise(4 * SLOT);
        TestClient.OpenFile file = store(content);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        service.bucket.failing = _ -> isFirst.getAndSet(false);

        assertReads(file, content, 0, 4);

        assertThat(service.bucket.reads).hasValue(4);
    }

    @Test
    void truncatedObjectFailsOnlyTheBlocksThatItHasLost() throws Exception {
        byte[] content = noise(4 * SLOT);
        TestClient.OpenFile file = store(content);
        String object = service.bucket.dataObjects().getFirst();
        service.bucket.objects.put(object, Arrays.copyOf(requireNonNull(service.bucket.objects.get(object)), 4 * SLOT));

        assertFails(Errno.EIO, () -> assertReads(file, content, 0, 4));

        assertReads(file, content, 0, 3);
    }
}
