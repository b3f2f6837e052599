// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.mounts.FilesDriver;
import net.statemesh.node.image.ImageCollector;
import net.statemesh.node.process.DiskUse;

/** Measures what the zone stores on a node with a disk limit. The scheduler and the storage service follow the result. */
public final class DiskLimit {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration MEASUREMENT_INTERVAL = Duration.ofMinutes(1);

    /** A scan is followed by a pause that is at least this many times as long. */
    private static final int IDLE_FACTOR = 20;

    private static final double FULL_RATIO = 0.9;

    /** A measurement, whose {@code otherBytes} are images, containers, logs and caches. */
    public record Usage(long limitBytes, long volumeBytes, long otherBytes) {
        public long totalBytes() {
            return volumeBytes + otherBytes;
        }

        /** Returns the value of {@link OperatorSettings#DISK_STATE}. */
        String state() {
            if (totalBytes() > limitBytes) {
                return OperatorSettings.DISK_EXCEEDED;
            }
            return totalBytes() > FULL_RATIO * limitBytes ? OperatorSettings.DISK_FULL : "";
        }
    }

    private final NodePaths paths;
    private final Path logs;
    private final Consumer<Usage> removeImages;
    private long measuredLimitBytes;
    private long dueNanos;

    DiskLimit(NodePaths paths, Path logs, Consumer<Usage> removeImages) {
        this.paths = paths;
        this.logs = logs;
        this.removeImages = removeImages;
    }

    static Daemon start() {
        Map<String, Instant> lastUsed = new HashMap<>();
        DiskLimit limit = new DiskLimit(
                NodePaths.MACHINE,
                Path.of("/var/log/pods"),
                usage -> ImageCollector.collectWithin(
                        ContainerdPaths.SOCKET, lastUsed, usage.limitBytes(), usage.totalBytes()));
        return Daemon.start("disk-limit", Set.of(IOException.class, StateMeshException.class), limit::measureIfDue);
    }

    /** Returns the last measurement with the current limit, or empty without a limit. */
    public static Optional<Usage> usage(NodePaths paths) throws IOException {
        return usage(
                paths,
                SettingsFile.readForCommand(paths.node().settings())
                        .map(SettingsFile::settings)
                        .orElse(OperatorSettings.NONE));
    }

    static Optional<Usage> usage(NodePaths paths, OperatorSettings settings) throws IOException {
        OptionalLong limit = settings.diskBytes();
        if (limit.isEmpty()) {
            return Optional.empty();
        }
        JsonNode last = Files.exists(file(paths)) ? Json.treeOrMissing(Files.readAllBytes(file(paths))) : Json.object();
        return Optional.of(new Usage(
                limit.getAsLong(),
                last.path("volumeBytes").asLong(),
                last.path("otherBytes").asLong()));
    }

    /** Returns the space that the limit leaves for volume replicas, which is none if the settings are damaged. */
    static long volumeCapacityBytes(NodePaths paths) {
        try {
            return usage(paths, OperatorSettings.read(paths.node().settings()))
                    .map(usage -> Math.max(0, usage.limitBytes() - usage.otherBytes()))
                    .orElse(Long.MAX_VALUE);
        } catch (IOException _) {
            return 0;
        }
    }

    Duration measureIfDue() throws IOException {
        long limitBytes = SettingsFile.lastValid(paths.node().settings())
                .map(settings -> settings.diskBytes().orElse(0))
                .orElse(measuredLimitBytes);
        long startNanos = System.nanoTime();
        boolean isDue = limitBytes != measuredLimitBytes || startNanos - dueNanos >= 0;
        measuredLimitBytes = limitBytes;
        if (limitBytes == 0) {
            Files.deleteIfExists(file(paths));
        } else if (isDue) {
            Usage usage = new Usage(
                    limitBytes,
                    bytes(paths.storage()),
                    bytes(paths.containerd(), paths.kubelet(), logs, FilesDriver.cacheBeside(paths.storage())));
            long endNanos = System.nanoTime();
            dueNanos = endNanos + Math.max(MEASUREMENT_INTERVAL.toNanos(), IDLE_FACTOR * (endNanos - startNanos));
            AtomicFile.write(file(paths), Json.bytes(usage), AtomicFile.OWNER_ONLY);
            removeImages.accept(usage);
        }
        return INTERVAL;
    }

    /** The dot makes du follow a folder that is a link to another disk. */
    private static long bytes(Path... folders) throws IOException {
        List<Path> present = Stream.of(folders)
                .filter(Files::isDirectory)
                .map(folder -> folder.resolve("."))
                .toList();
        Map<Path, Long> sizes = DiskUse.bytes(present);
        if (sizes.isEmpty() && !present.isEmpty()) {
            throw new IOException(present + " could not be measured");
        }
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Path file(NodePaths paths) {
        return paths.member().resolve("disk-usage.json");
    }
}
