// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.SystemProgram;
import net.statemesh.machines.ImagePaths;
import net.statemesh.machines.VmErrors;
import net.statemesh.machines.input.DiskImage;

/** Creates the disk files. A file gets its final name only when it is complete and synced, and is never replaced. */
record Disks(RunnerConfig config, PodFiles files, Consumer<String> log) {
    private static final Duration IMPORT_LIMIT = Duration.ofHours(12);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    void prepare() throws IOException, InterruptedException {
        String root = config.disks().getFirst();
        for (String disk : config.disks()) {
            if (Files.notExists(files.disk(disk))) {
                create(disk, disk.equals(root));
            }
        }
        if (config.firmware() == VmSpec.Firmware.UEFI && Files.notExists(files.uefiVariables(root))) {
            AtomicFile.replace(files.uefiVariables(root), out -> Files.copy(Path.of(ImagePaths.UEFI_VARIABLES), out));
        }
    }

    /** Whether no volume holds a disk, so that no guest has used any of them. */
    boolean areAbsent() {
        return config.disks().stream().map(files::disk).allMatch(Files::notExists);
    }

    /** Returns the new size of a disk that should grow, once its volume has grown enough. */
    OptionalLong growth(String disk) throws IOException {
        long wantedBytes = files.wantedBytes(disk);
        return wantedBytes > Files.size(files.disk(disk))
                        && wantedBytes < files.volume(disk).toFile().getTotalSpace()
                ? OptionalLong.of(wantedBytes)
                : OptionalLong.empty();
    }

    private void create(String disk, boolean isRoot) throws IOException, InterruptedException {
        Path draft = files.volume(disk).resolve("disk.img.partial");
        try {
            try (RandomAccessFile file = new RandomAccessFile(draft.toFile(), "rw")) {
                file.setLength(0);
                file.setLength(files.wantedBytes(disk));
            }
            if (isRoot) {
                fill(disk, draft);
            }
            AtomicFile.sync(draft);
            Files.move(draft, files.disk(disk));
            AtomicFile.sync(files.volume(disk));
        } finally {
            Files.deleteIfExists(draft);
        }
        Files.deleteIfExists(files.at(RunnerPod.IMAGE));
    }

    private void fill(String disk, Path draft) throws IOException, InterruptedException {
        VmImage image = config.image();
        Files.deleteIfExists(files.tinyMarker(disk));
        if (image == null || (image.origin() == VmImage.Origin.REGISTRY && !config.importOnly())) {
            throw VmErrors.of(
                    VmErrors.IMAGE,
                    "The root volume holds no disk. Restore the volume, or create a new machine from an image.");
        }
        if (image.origin() == VmImage.Origin.BUILT_IN) {
            Files.createFile(files.tinyMarker(disk));
            return;
        }
        Path source = files.at(RunnerPod.IMAGE);
        if (image.origin() == VmImage.Origin.URL) {
            Download.to(source, image.source(), log);
        }
        log.accept("verifying the image");
        convert(source, DiskImage.check(source, image.checksum(), Files.size(draft)), draft);
        log.accept("imported the image");
    }

    private void convert(Path source, String format, Path target) throws IOException, InterruptedException {
        File volume = target.toFile();
        long freeBytes = volume.getFreeSpace();
        SystemProgram.Result result;
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = timer.scheduleWithFixedDelay(
                    () -> log.accept("wrote " + ((freeBytes - volume.getFreeSpace()) >> 20) + " MiB to the root disk"),
                    REPORT_INTERVAL.toSeconds(),
                    REPORT_INTERVAL.toSeconds(),
                    TimeUnit.SECONDS);
            result = SystemProgram.of(List.of(
                            ImagePaths.QEMU_IMG,
                            "convert",
                            "-n",
                            "--target-is-zero",
                            "-W",
                            "-t",
                            "none",
                            "-S",
                            "64k",
                            "-f",
                            format,
                            "-O",
                            "raw",
                            source.toString(),
                            target.toString()))
                    .limit(IMPORT_LIMIT)
                    .run();
        }
        if (result.output().contains("error while reading") || result.output().contains("Could not open '" + source)) {
            throw VmErrors.of(
                    VmErrors.IMAGE,
                    "The image is corrupt: "
                            + result.output().lines().findFirst().orElseThrow());
        }
        if (!result.succeeded()) {
            throw new IOException(
                    "the root disk cannot be written: " + result.output().strip());
        }
    }
}
