// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import net.statemesh.objects.protocol.ByteRange;
import net.statemesh.objects.store.Content;
import net.statemesh.objects.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotTest extends ServerTest {
    /** The selection runs between the query for the version and the query for its content. */
    @ParameterizedTest
    @ValueSource(ints = {1, 100_000})
    void versionAndContentComeFromOneSnapshot(int repeats) throws IOException {
        String old = "old".repeat(repeats);
        s3.put("a", old);
        Store store = s3.server().store();

        try (Content content = store.versions()
                .open(store.buckets().get(TestServer.BUCKET), "a", null, 0, (version, _) -> {
                    s3.put("a", "new");
                    return new ByteRange(0, version.size());
                })) {
            assertThat(new String(content.stream().readAllBytes(), UTF_8)).isEqualTo(old);
        }
        assertThat(s3.get("a")).isEqualTo("new");
    }

    @Test
    void refusedReadLeavesNoSnapshotOpen() {
        for (int i = 0; i < 8; i++) {
            s3.put("a", "text " + i);

            assertThat(s3.keys()).hasSize(i + 1);
            assertThat(s3.get("a")).isEqualTo("text " + i);
            assertThat(s3.to("GET", "/a").headers("If-Match", "other").send().outcome())
                    .isEqualTo("412 PreconditionFailed");
            assertThat(s3.get("b" + i)).isEqualTo("NoSuchKey");
            s3.put("b" + i, "");
        }
    }
}
