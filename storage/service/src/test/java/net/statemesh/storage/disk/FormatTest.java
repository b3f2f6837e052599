// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.Disk;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.head.VolumeKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of format 1: block 300 holds "old" in snapshot 1, and "new" since; that write is in the journal only, as after a power cut. */
class FormatTest {
    private final VolumeKey key = new VolumeKey("01".repeat(32));

    @TempDir
    Path folder;

    @BeforeEach
    void unpack() throws IOException {
        try (ZipInputStream zip = new ZipInputStream(FormatTest.class.getResourceAsStream("format-1.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, folder.resolve(entry.getName()));
            }
        }
    }

    private String text(CopyStore store, int view) {
        byte[] clear = new byte[4096];
        Blocks sealed = store.read(view, 300, 1).orElseThrow();
        assertThat(key.open(301, sealed, clear, 0)).as("in another place").isFalse();
        assertThat(key.open(300, sealed, clear, 0)).isTrue();
        return new String(clear, 0, 3, StandardCharsets.US_ASCII);
    }

    @Test
    void copyOfFormatOneOpensWhole() {
        try (FileDisk disk = new FileDisk(folder)) {
            CopyStore store = new CopyStore(disk, Geometry.STANDARD, new SplittableRandom(1)::nextLong);

            assertThat(store.epoch()).isEqualTo(7);
            assertThat(text(store, 1)).isEqualTo("old");
            assertThat(text(store, CopyStore.LIVE)).isEqualTo("new");
        }
    }

    @Test
    void replicaOfFormatOneChangesToFormatTwoWhenASnapshotSavesABlock() {
        byte[] newer = Arrays.copyOf("2nd".getBytes(StandardCharsets.US_ASCII), 4096);
        try (FileDisk disk = new FileDisk(folder)) {
            CopyStore store = new CopyStore(disk, Geometry.STANDARD, new SplittableRandom(1)::nextLong);
            store.cut(2);
            assertThat(disk.read(Disk.LABEL, 7, 1)).containsExactly(1);
            store.write(CopyStore.LIVE, 300, key.seal(300, newer, 0, 1));
            store.commit();
            assertThat(disk.read(Disk.LABEL, 7, 1)).containsExactly(2);

            store = new CopyStore(disk, Geometry.STANDARD, new SplittableRandom(2)::nextLong);
            assertThat(List.of(text(store, 1), text(store, 2), text(store, CopyStore.LIVE)))
                    .containsExactly("old", "new", "2nd");
        }
    }

    @Test
    void laterFormatIsRefusedAndLeftAsItIs() throws IOException {
        byte[] journal = Files.readAllBytes(folder.resolve("journal"));
        try (FileDisk disk = new FileDisk(folder)) {
            disk.write(Disk.LABEL, 7, new byte[] {3});

            assertThatThrownBy(() -> new CopyStore(disk, Geometry.STANDARD, () -> 1))
                    .hasMessageContaining("format 3");
        }
        assertThat(folder.resolve("journal")).hasBinaryContent(journal);
    }
}
