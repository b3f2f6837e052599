// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.files.client.SharedFileSystem;
import net.statemesh.files.fuse.Operations;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Inode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Close-to-open consistency without the kernel. {@link MountTest} runs the same scenario on real mounts. */
@Tag("property")
@Tag("slow")
class ConsistencyTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void twoClientsAndARebuildMatchALocalFolder(long seed) throws Exception {
        try (InProcessService service = new InProcessService()) {
            List<TestClient> clients =
                    List.of(service.connect(folder.resolve("one")), service.connect(folder.resolve("two")));
            Scenario scenario = new Scenario(seed, new Folder(Files.createDirectory(folder.resolve("local"))), clients);

            scenario.run(60);
            service.maintenance.backUp();
            scenario.run(40);
            service.restart();
            scenario.run(40);
            clients.getFirst().relay.cut();
            clients.getFirst().relay.restore();
            scenario.run(40);
            service.maintenance.backUp();
            service.collectGarbage();
            scenario.run(40);

            for (TestClient client : clients) {
                scenario.assertSameAs(client);
            }
            service.maintenance.backUp();
            InProcessService rebuilt = service.rebuild();
            scenario.assertSameAs(rebuilt.connect(folder.resolve("three")));
            assertThat(rebuilt.problems()).isEmpty();
        }
    }

    @Test
    void listingReturnsEachNameOnceWhileAnotherClientChangesTheDirectory() throws Exception {
        try (InProcessService service = new InProcessService()) {
            TestClient writer = service.connect(folder.resolve("writer"));
            List<String> names =
                    IntStream.range(0, 300).mapToObj(i -> "kept-" + i).toList();
            names.forEach(writer::mkdir);
            SharedFileSystem reader = service.connect(folder.resolve("reader")).fs;

            List<String> seen = new ArrayList<>();
            for (List<Operations.Listed> page = reader.list(Inode.ROOT, DirectoryEntry.START);
                    !page.isEmpty();
                    page = reader.list(Inode.ROOT, page.getLast().position())) {
                page.forEach(listed -> seen.add(listed.entry().name().toString()));
                writer.mkdir("new-" + seen.size());
            }

            assertThat(seen).doesNotHaveDuplicates().containsAll(names);
        }
    }
}
