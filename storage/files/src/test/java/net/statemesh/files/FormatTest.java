// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static net.statemesh.files.Samples.assertFails;
import static net.statemesh.files.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Quota;
import net.statemesh.files.store.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens a bucket that format 1 wrote. Its backups hold the same records as the database, so this covers those too. */
class FormatTest {
    private static final Path FORMAT_1 = Path.of("src/test/resources/format-1");

    @TempDir
    Path folder;

    @Test
    void bucketOfFormat1IsRebuiltFromItsPassphrase() throws Exception {
        MemoryBucket bucket = load();

        try (InProcessService service =
                new InProcessService(bucket, Label.read(bucket).unlock("cafe\u0301"), true)) {
            TestClient client = service.connect(folder);

            assertThat(client.list("").orElseThrow())
                    .containsExactlyInAnyOrder("folder", "hard-link", "symlink", "sparse", "staged");
            assertThat(client.read("folder/text")).isEqualTo(text("compressed ".repeat(20_000)));
            assertThat(client.stat("hard-link")).isEqualTo(client.stat("folder/text"));
            assertThat(client.stat("hard-link").xattrs())
                    .containsExactly(new Inode.Xattr(Bytes.of("user.colour"), Bytes.of("blue")));
            assertThat(client.stat("symlink").target()).hasToString("folder/text");
            assertThat(client.read("sparse"))
                    .hasSize(2_000_003)
                    .startsWith(0, 0, 0)
                    .endsWith(text("end"));
            assertThat(client.read("staged")).isEqualTo(text("not packed yet"));
            assertThat(service.admin.status().quota()).isEqualTo(new Quota(1 << 30, 1000));
            assertThat(service.problems()).isEmpty();
        }
    }

    @Test
    void laterFormatIsRefused() throws IOException {
        Label label = Label.read(load());

        assertFails(
                FilesErrors.FORMAT,
                "has format 2",
                () -> new Label(2, label.iterations(), label.salt(), label.keys()).unlock("café"));
    }

    private static MemoryBucket load() throws IOException {
        MemoryBucket bucket = new MemoryBucket();
        try (Stream<Path> files = Files.walk(FORMAT_1)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                bucket.put(FORMAT_1.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return bucket;
    }
}
