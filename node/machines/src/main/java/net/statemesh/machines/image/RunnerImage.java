// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.image;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.SharedLibraries;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machines.ImagePaths;
import net.statemesh.machines.runner.Rehearsal;
import net.statemesh.machines.runner.Runner;
import org.yaml.snakeyaml.Yaml;

/**
 * Describes the image of a virtual machine's pod: QEMU with its firmware, a Java runtime, the tiny guest and the
 * runner.
 */
public final class RunnerImage {
    /** Every project may pull a repository with one path component, and only the administrator may push to it. */
    public static final String REFERENCE = "statemesh-vm-runner:current";

    public static final List<String> JVM_OPTIONS =
            List.of("-Xmx48m", "-Xms8m", "-Xss256k", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");

    private static final List<String> FIRMWARE = List.of(
            ImagePaths.UEFI_CODE,
            ImagePaths.UEFI_VARIABLES,
            "/usr/share/seabios/bios-256k.bin",
            "/usr/share/seabios/vgabios-stdvga.bin",
            "/usr/share/qemu/kvmvapic.bin",
            "/usr/share/qemu/linuxboot_dma.bin");

    /** Some releases of QEMU load the emulator as a module. */
    private static final Path TCG_MODULE = Path.of("/usr/lib/x86_64-linux-gnu/qemu/accel-tcg-x86_64.so");

    /** One class of each jar that the runner needs. */
    private static final List<Class<?>> JARS = List.of(
            Runner.class,
            RunnerConfig.class,
            StateMeshException.class,
            AtomicFile.class,
            ObjectMapper.class,
            JsonParser.class,
            JsonProperty.class,
            Yaml.class);

    private static final Path RUNNER = Path.of("/opt/runner");
    private static final String ARCHIVE = "classes.jsa";
    private static final int MODE = 0755;

    private RunnerImage() {}

    /** The result refers to files in {@code work}, which must remain until the image is pushed. */
    public static ImageBuilder describe(Path work, Consumer<String> progress) throws IOException, InterruptedException {
        progress.accept("building the tiny guest");
        TinyGuest.build(work.resolve("tiny"));
        progress.accept("collecting QEMU and a Java runtime");
        Path java = javaRuntime(work.resolve("java"));
        ImageBuilder image = ImageBuilder.withFastCompression();
        for (Path file : hostFiles(java)) {
            image.file(file.toString(), file, MODE);
        }
        addFolder(image.nextLayer(), java, "/opt/java");
        addFolder(image.nextLayer(), work.resolve("tiny"), ImagePaths.TINY);
        Path runner = work.resolve("runner");
        List<Path> jars = copyJars(runner);
        archiveClasses(java, runner, classPath(runner, jars), work.resolve("rehearsal"));
        addFolder(image.nextLayer(), runner, RUNNER.toString());
        List<String> command = new ArrayList<>(List.of(
                "/opt/java/bin/java",
                "-XX:SharedArchiveFile=" + RUNNER.resolve(ARCHIVE),
                "-cp",
                classPath(RUNNER, jars)));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of(Runner.class.getName(), "/"));
        return image.entrypoint(command.toArray(String[]::new))
                .env("MALLOC_ARENA_MAX", "2")
                .user("65532:65532");
    }

    /**
     * Returns the file names. The JVM uses the archive only with jars of the same date, and the files of an image have
     * none.
     */
    private static List<Path> copyJars(Path folder) throws IOException {
        List<Path> names = new ArrayList<>();
        for (Class<?> type : JARS) {
            Path jar = Path.of(URI.create(
                    type.getProtectionDomain().getCodeSource().getLocation().toString()));
            Path copy = Files.copy(jar, Files.createDirectories(folder).resolve(jar.getFileName()));
            Files.setLastModifiedTime(copy, FileTime.fromMillis(0));
            names.add(jar.getFileName());
        }
        return names;
    }

    private static String classPath(Path folder, List<Path> jars) {
        return jars.stream().map(jar -> folder.resolve(jar).toString()).collect(Collectors.joining(":"));
    }

    /** Unlike an AOT cache, a class data archive has no machine code, so it works on every node's CPU. */
    private static void archiveClasses(Path java, Path runner, String classPath, Path work)
            throws IOException, InterruptedException {
        Path classes = Files.createDirectories(work).resolve("classes");
        for (List<String> step : List.of(
                List.of("-XX:DumpLoadedClassList=" + classes, Rehearsal.class.getName(), work.toString()),
                List.of(
                        "-Xshare:dump",
                        "-XX:SharedClassListFile=" + classes,
                        "-XX:SharedArchiveFile=" + runner.resolve(ARCHIVE)))) {
            HostPackages.run(
                    "Archiving the runner's classes",
                    Stream.of(List.of(java.resolve("bin/java").toString(), "-cp", classPath), JVM_OPTIONS, step)
                            .flatMap(List::stream)
                            .toArray(String[]::new));
        }
    }

    private static Set<Path> hostFiles(Path java) {
        List<Path> programs = Stream.of(
                        Path.of(ImagePaths.QEMU),
                        Path.of(ImagePaths.QEMU_IMG),
                        Path.of(RunnerPod.SOCAT),
                        TCG_MODULE,
                        java.resolve("bin/java"),
                        java.resolve("lib/server/libjvm.so"))
                .filter(Files::exists)
                .toList();
        Set<Path> files = new TreeSet<>(SharedLibraries.of(programs));
        files.addAll(programs);
        files.removeIf(file -> file.startsWith(java));
        FIRMWARE.forEach(file -> files.add(Path.of(file)));
        files.add(Path.of(RunnerPod.BUSYBOX));
        return files;
    }

    /** The runtime of the Debian package has no jlink, and is small already. */
    private static Path javaRuntime(Path folder) throws IOException, InterruptedException {
        Path home = Path.of(System.getProperty("java.home"));
        Path jlink = home.resolve("bin/jlink");
        if (Files.notExists(jlink)) {
            return home;
        }
        HostPackages.run(
                "Linking a Java runtime",
                jlink.toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "--add-modules",
                "java.base,java.logging",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                folder.toString());
        return folder;
    }

    private static void addFolder(ImageBuilder image, Path folder, String target) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> image.file(target + "/" + folder.relativize(file), file, MODE));
        }
    }
}
