// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedFilesTest {
    private static final String POD = "0b7a1c52-93e4-4d0f-8a61-5c2e7f9d3b10";
    private static final int MIB = 1 << 20;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4:pids:/kubepods/burstable/pod" + POD + "/a",
                "0::/kubepods.slice/kubepods-pod0b7a1c52_93e4_4d0f_8a61_5c2e7f9d3b10.slice/a.scope"
            })
    void allocatedBlocksOfADeletedFileCountOnce(String cgroup) throws IOException {
        byte[] noise = new byte[MIB];
        new Random(1).nextBytes(noise);
        Path file = Files.write(folder.resolve("file"), noise).toRealPath();
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(100L * MIB);
            open.getFD().sync();
            for (String process : List.of("1", "2")) {
                Files.createSymbolicLink(
                        Files.createDirectories(folder.resolve(process, "fd")).resolve("3"), descriptorOf(file));
                Files.writeString(folder.resolve(process, "cgroup"), cgroup);
            }
            assertThat(measure(folder)).isZero();

            Files.delete(file);

            assertThat(measure(folder) / MIB).isEqualTo(1);
            assertThat(measure(Path.of("/proc"))).as("on another file system").isZero();
        }
    }

    private long measure(Path disk) {
        return DeletedFiles.measure(folder, Set.of(POD), List.of(disk)).getOrDefault(POD, -1L);
    }

    private static Path descriptorOf(Path file) throws IOException {
        try (Stream<Path> links = Files.list(Path.of("/proc/self/fd"))) {
            return links.filter(link -> Inode.of(link).equals(Inode.of(file)))
                    .findAny()
                    .orElseThrow();
        }
    }
}
