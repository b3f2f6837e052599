// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import net.statemesh.machine.SystemProgram;
import net.statemesh.storage.head.VolumeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A zone of its own: it loses its voters' folders. */
@Timeout(300)
@Tag("slow")
class LostCatalogTest {
    private static void restart(LoopbackZone zone, String from, String to, int... moved) throws IOException {
        IntStream.rangeClosed(1, 3).forEach(zone::stop);
        for (int node : moved) {
            if (Files.exists(zone.folder(node).resolve(to))) {
                Files.move(
                        zone.folder(node).resolve(to),
                        zone.folder(node).resolve(UUID.randomUUID().toString()));
            }
            Files.move(zone.folder(node).resolve(from), zone.folder(node).resolve(to));
        }
        for (int node = 1; node <= 3; node++) {
            zone.start(node);
        }
    }

    @Test
    void copiesOutliveACatalogThatBeganAnewAndAVoterThatLostItsFolderLearnsItAgain(@TempDir Path folder)
            throws Exception {
        String key = VolumeKey.generate();
        byte[] content = "kept".repeat(1024).getBytes(StandardCharsets.US_ASCII);
        try (LoopbackZone zone = new LoopbackZone(folder, 3)) {
            zone.create("volume", 1 << 20, 3, key);
            LoopbackZone.write(zone.attach(1, "volume", key), 0, content).join();
            await().atMost(LoopbackZone.PATIENCE)
                    .until(() -> zone.state("volume").copies().inStep().size() == 3);

            restart(zone, "catalog", "lost", 1, 2, 3);
            await().atMost(LoopbackZone.PATIENCE)
                    .until(() -> IntStream.rangeClosed(1, 3)
                            .allMatch(node -> zone.service(node).complaint().contains("have lost the catalog")));

            restart(zone, "lost", "catalog", 1, 2, 3);
            zone.state("volume");
            zone.stop(3);
            Files.move(zone.folder(3), folder.resolve("old disk"));
            zone.start(3);
            // Ratis does not count the vote of an empty log
            await().atMost(LoopbackZone.PATIENCE)
                    .until(() -> SystemProgram.of(List.of(
                                    "grep",
                                    "-rq",
                                    "inStep",
                                    zone.folder(3).resolve("catalog").toString()))
                            .run()
                            .succeeded());
            zone.stop(1);
            assertThat(LoopbackZone.read(zone.attach(3, "volume", key), 0, content.length))
                    .isEqualTo(content);
        }
    }
}
