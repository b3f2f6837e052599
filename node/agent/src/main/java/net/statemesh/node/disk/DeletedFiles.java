// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.node.pod.PodProcesses;

/** Measures deleted files that processes keep open or mapped. No folder lists them, but they take up disk space. */
final class DeletedFiles {
    /** A pod with more descriptors and mappings is measured by a random sample of its processes. */
    private static final int MAX_FILES_PER_POD = 200_000;

    private DeletedFiles() {}

    /** Returns the bytes by pod UID on the file systems that contain {@code folders}. */
    static Map<String, Long> measure(Path proc, Set<String> pods, List<Path> folders) {
        Set<Long> devices = folders.stream()
                .flatMap(folder -> Inode.of(folder).stream())
                .map(Inode::device)
                .collect(Collectors.toSet());
        List<Path> processes = new ArrayList<>(list(proc));
        Collections.shuffle(processes);
        Map<String, List<Path>> byPod = processes.stream().collect(Collectors.groupingBy(PodProcesses::podOf));
        return pods.stream()
                .collect(Collectors.toMap(pod -> pod, pod -> bytes(byPod.getOrDefault(pod, List.of()), devices)));
    }

    private static long bytes(List<Path> processes, Set<Long> devices) {
        Map<List<Long>, Long> files = processes.stream()
                .flatMap(process -> Stream.of(process.resolve("fd"), process.resolve("map_files")))
                .flatMap(folder -> list(folder).stream())
                .limit(MAX_FILES_PER_POD)
                .flatMap(link -> Inode.of(link).stream())
                .filter(inode -> inode.links() == 0 && devices.contains(inode.device()))
                .collect(Collectors.toMap(
                        inode -> List.of(inode.device(), inode.number()), Inode::allocatedBytes, Math::max));
        return files.values().stream().mapToLong(Long::longValue).sum();
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.limit(MAX_FILES_PER_POD).toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of(); // The process has ended.
        }
    }
}
