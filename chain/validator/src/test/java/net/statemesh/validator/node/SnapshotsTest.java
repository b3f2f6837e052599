// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.validator.store.RocksStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {
    @Test
    void thoseOfEpochsThatWereUndoneAreSetAside(@TempDir Path folder) throws Exception {
        Snapshots.setAsideFrom(folder, 1);
        Path snapshots = folder.resolve(Snapshots.FOLDER);
        for (String name : List.of("epoch-9", "epoch-10", "epoch-11", "undone-epoch-11")) {
            Files.writeString(Files.createDirectories(snapshots.resolve(name)).resolve("CURRENT"), name);
        }
        Snapshots.setAsideFrom(folder, 10);
        assertThat(snapshots.toFile().list())
                .containsExactlyInAnyOrder("epoch-9", "undone-epoch-10", "undone-epoch-11");
        assertThat(snapshots.resolve("undone-epoch-11/CURRENT")).hasContent("epoch-11");
    }

    @Test
    void latestTwoStayAndNothingOfACopyThatWasCutShort(@TempDir Path folder) throws IOException {
        Path copies = folder.resolve("snapshots");
        Files.createDirectories(copies.resolve("epoch-3"));
        Files.createDirectories(copies.resolve("epoch-9"));
        Files.writeString(
                Files.createDirectories(copies.resolve("epoch-10.tmp")).resolve("000012.sst"), "part");
        try (RocksStore store = RocksStore.open(folder.resolve("store"))) {
            new Snapshots(store, copies, 1, 10).look(11);
            Awaitility.await().untilAsserted(() -> assertThat(names(copies)).containsExactly("epoch-11", "epoch-9"));
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }
}
