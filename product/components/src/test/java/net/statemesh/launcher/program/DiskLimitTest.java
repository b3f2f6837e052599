// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.statemesh.launcher.folder.NodePaths;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskLimitTest {
    @Test
    void imagesAndVolumesShareTheLimit(@TempDir Path root) throws IOException {
        NodePaths paths = new NodePaths(root, root, root.resolve("kubelet"));
        byte[] noise = new byte[1 << 20];
        new Random(1).nextBytes(noise);
        Files.write(Files.createDirectories(paths.storage()).resolve("replica"), noise);
        Files.write(
                Files.createSymbolicLink(paths.containerd(), Files.createDirectory(root.resolve("disk")))
                        .resolve("layer"),
                noise);
        List<DiskLimit.Usage> collections = new ArrayList<>();
        DiskLimit limit = new DiskLimit(paths, root.resolve("logs"), collections::add);
        limit.measureIfDue();
        assertThat(collections).isEmpty();
        assertThat(DiskLimit.volumeCapacityBytes(paths)).isEqualTo(Long.MAX_VALUE);

        List<String> states = new ArrayList<>();
        for (String size : List.of("1.5Mi", "2.2Mi", "4Mi")) {
            Files.createDirectories(paths.node().path());
            Files.writeString(paths.node().settings(), "{\"operator\": {\"disk\": \"" + size + "\"}}");
            limit.measureIfDue();
            states.add(DiskLimit.usage(paths).orElseThrow().state());
        }

        assertThat(states).containsExactly("exceeded", "full", "");
        assertThat(collections).hasSize(3);
        assertThat(DiskLimit.volumeCapacityBytes(paths)).isBetween(5L << 19, 3L << 20);
    }
}
