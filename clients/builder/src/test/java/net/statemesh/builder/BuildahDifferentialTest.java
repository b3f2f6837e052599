// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.builder.dockerfile.Dockerfile;
import net.statemesh.builder.rootfs.FileState;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.rootfs.Snapshot;
import net.statemesh.builder.rootfs.Unpacker;
import net.statemesh.builder.stage.ImageBuild;
import net.statemesh.builder.stage.Workspace;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.local.LocalFolder;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.LayeredImage;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Builds generated sources with buildah and with the zone's builder, from the upload to the layers, and compares the
 * images. It needs root. {@code -Dseeds=FIRST-LAST} runs other seeds.
 */
@Tag("acceptance")
class BuildahDifferentialTest {
    private static final String SEEDS = System.getProperty("seeds", "21-30");
    private static final int MAX_SHOWN_BYTES = 4096;

    /** buildah leaves empty mount points in an image, and version 1.28 deletes what a RUN --mount has covered. */
    private static final String MOUNT_POINTS =
            "/(dev|proc|sys|run|etc/(hosts|hostname|resolv.conf)|volume|one|two|mnt.*)";

    /** buildah syncs each layer, which is slow on a disk. */
    @TempDir(factory = InMemory.class)
    static Path storage;

    /** As in the pod, the builder's own files are on another file system than the root of the steps. */
    @TempDir(factory = InMemory.class)
    static Path tools;

    private static final Map<String, LayeredImage> IMAGES = new HashMap<>();

    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "builder");
        }
    }

    @BeforeAll
    static void buildTheBaseImage(@TempDir Path folder) throws Exception {
        Path context = Files.createDirectory(folder.resolve("context"));
        Files.copy(Path.of(PodFiles.BUSYBOX), context.resolve("busybox"));
        Files.writeString(context.resolve("Dockerfile"), """
                FROM scratch
                COPY busybox /bin/
                RUN ["/bin/busybox", "--install", "-s", "/bin"]
                RUN mkdir -p /etc /w/d0 /mnt/d0 /log && ln -s d0 /w/via && touch /w/old /mnt/d0/covered /log/steps \\
                    && chmod 666 /log/steps && chmod 777 /w && chown 5:6 /mnt \\
                    && printf 'root:x:0:0::/root:/bin/sh\\napp:x:1000:1001::/home/app:/bin/sh\\n' > /etc/passwd \\
                    && printf 'root:x:0:\\nstaff:x:50:app\\n' > /etc/group
                CMD ["base"]
                """);
        buildWithBuildah(context, GeneratedBuild.BASE, folder);
        IMAGES.put(GeneratedBuild.BASE, buildAsTheZone(context, folder, tools));
    }

    static LongStream seeds() {
        String[] range = SEEDS.split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void zoneBuildsTheSameImageAsBuildah(long seed, @TempDir Path folder, @TempDir(factory = InMemory.class) Path work)
            throws Exception {
        Path context = Files.createDirectory(folder.resolve("context"));
        GeneratedBuild generated = new GeneratedBuild(seed);
        generated.writeSources(context);
        run(folder, List.of("tar", "czf", context + "/pack.tar", "--owner=3", "--group=4", "-C", context + "/c", "."));
        String dockerfile = generated.dockerfile();
        Files.writeString(context.resolve("Dockerfile"), dockerfile);

        String name = "localhost/seed-" + seed;
        buildWithBuildah(context, name, folder);
        SortedMap<String, String> expected = describe(
                Path.of(buildah(folder, "mount", buildah(folder, "from", "--pull-never", name))),
                new ObjectMapper()
                        .readTree(buildah(folder, "inspect", "--type=image", name))
                        .at("/Docker/config"));
        buildah(folder, "rm", "--all");
        buildah(folder, "rmi", name);
        LayeredImage image = buildAsTheZone(context, folder, work);
        Path unpacked = Files.createDirectory(folder.resolve("unpacked"));
        Unpacker.image(image, new RootFolder(unpacked));
        SortedMap<String, String> actual = describe(unpacked, image.config().path("config"));

        assertThat(unpacked.resolve("mnt/d0/covered")).exists();
        assertThat(FileState.of(unpacked.resolve("mnt")).uid()).isEqualTo(5);
        assertThat(expected).containsKey("/earlier2/d0");
        assertThat(Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                        .distinct()
                        .filter(key -> !expected.getOrDefault(key, "").equals(actual.get(key)))
                        .map(key -> key + ": buildah has " + expected.get(key) + ", and the zone " + actual.get(key)
                                + "\n"))
                .as("seed %d, with this Dockerfile:%n%s", seed, dockerfile)
                .isEmpty();
    }

    private static LayeredImage buildAsTheZone(Path context, Path folder, Path work) throws IOException {
        LocalFolder source = LocalFolder.of(context);
        Path upload = folder.resolve("upload.tar");
        source.archive(new BuildRequest("project", "application", source, BuildSettings.DEFAULT, null))
                .writeTo(Files.newOutputStream(upload));
        Unpacker.archive(upload, new RootFolder(work), "");
        Path files = work.resolve(SourceArchive.FOLDER);
        Dockerfile dockerfile =
                new Dockerfile(Files.readString(files.resolve("Dockerfile")), Map.of(), LayeredImage.ARCHITECTURE);
        Path root = Files.createDirectory(folder.resolve("root"));
        ImageBuild.Means means = new ImageBuild.Means(
                Workspace.create(root, List.of(), work.resolve("layers")),
                IMAGES::get,
                new ChrootedCommands(work.resolve("output"), () -> {}),
                DeployListener.SILENT);
        RootFolder kept = PodEngine.deleteIgnored(files, files.resolve("Dockerfile"));
        return new ImageBuild(means, dockerfile, kept, List.of()).image(null);
    }

    /** Without --squash, the storage driver would decide whether a hard link to a file of a lower layer survives. */
    private static void buildWithBuildah(Path context, String name, Path folder) throws Exception {
        buildah(
                folder,
                "build",
                "--quiet",
                "--pull-never",
                "--isolation=chroot",
                "--format=docker",
                "--squash",
                "--identity-label=false",
                "--tag=" + name,
                context.toString());
    }

    private static String buildah(Path folder, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "buildah", "--root=" + storage + "/root", "--runroot=" + storage + "/run", "--storage-driver=vfs"));
        command.addAll(List.of(arguments));
        return run(folder, command);
    }

    private static String run(Path folder, List<String> command) throws Exception {
        ProcessBuilder process = new ProcessBuilder(command);
        // buildah keeps cache mounts there, which must be empty for each seed.
        process.environment().put("TMPDIR", folder.toString());
        SystemProgram.Result result = SystemProgram.of(process).run();
        assertThat(result.succeeded()).as("%s: %s", command, result.errors()).isTrue();
        return result.output().strip();
    }

    /** Maps each setting to its value, and each path to its type, mode, owner, content and first hard link. */
    private static SortedMap<String, String> describe(Path folder, JsonNode config) throws IOException {
        SortedMap<String, String> image = new TreeMap<>();
        RootFolder root = new RootFolder(folder);
        Map<Long, String> namesByInode = new HashMap<>();
        for (Map.Entry<Path, FileState> file : Snapshot.of(root).files().entrySet()) {
            String name = root.nameOf(file.getKey());
            FileState state = file.getValue();
            String first = namesByInode.putIfAbsent(state.inode(), name);
            if (!name.matches(MOUNT_POINTS)) {
                image.put(
                        name,
                        "%o %d:%d %s%s"
                                .formatted(
                                        state.mode(),
                                        state.uid(),
                                        state.gid(),
                                        content(file.getKey(), state),
                                        first == null ? "" : " = " + first));
            }
        }
        for (String field : List.of("Cmd", "Entrypoint", "ExposedPorts", "Volumes", "Labels")) {
            JsonNode value = config.path(field);
            image.put(field, value.isEmpty() ? "" : value instanceof ObjectNode ? sorted(value) : value.toString());
        }
        for (String field : List.of("User", "WorkingDir", "StopSignal")) {
            image.put(field, config.path(field).asText(""));
        }
        image.put(
                "Env",
                config.path("Env")
                        .valueStream()
                        .map(JsonNode::asText)
                        .sorted()
                        .toList()
                        .toString());
        return image;
    }

    private static String sorted(JsonNode object) {
        return object.propertyStream().map(String::valueOf).sorted().toList().toString();
    }

    private static String content(Path file, FileState state) throws IOException {
        if (Files.isSymbolicLink(file)) {
            return "-> " + Files.readSymbolicLink(file);
        }
        if (state.isDirectory()) {
            return "";
        }
        return state.sizeBytes() > MAX_SHOWN_BYTES || file.endsWith("pack.tar")
                ? "hash " + Arrays.hashCode(Files.readAllBytes(file))
                : Files.readString(file);
    }
}
