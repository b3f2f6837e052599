// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.build.LayerRecipe;
import net.statemesh.cli.compose.Build;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.WorkFolder;
import net.statemesh.machine.OperatingSystem;

/** Builds an image that adds the files of large bind mounts to a service's image. */
final class FileLayer {
    private FileLayer() {}

    /**
     * Copies the files to a temporary folder, which exists only during this call.
     *
     * @param builder builds and pushes a folder with a Dockerfile
     */
    static <T> T build(Build.Layer layer, Function<Build, T> builder) {
        try (WorkFolder work = WorkFolder.create()) {
            Files.createDirectory(work.path().resolve("files"));
            List<Path> sources = LayerRecipe.sources(layer);
            for (int i = 0; i < sources.size(); i++) {
                copy(sources.get(i), work.path().resolve(LayerRecipe.folder(i)));
            }
            Path dockerfile = Files.writeString(work.path().resolve("Dockerfile"), LayerRecipe.dockerfile(layer));
            return builder.apply(new Build(work.path(), new BuildOptions(dockerfile, null, Map.of())));
        } catch (IOException e) {
            throw new StateMeshException(
                    CliErrors.LOCAL_FILE,
                    "The bind-mounted files for the image '" + layer.image() + "' cannot be copied.",
                    List.of(String.valueOf(e)),
                    List.of("check their permissions, and the free space in " + System.getProperty("java.io.tmpdir")),
                    e);
        }
    }

    /**
     * Every user of the container may read the copies. The translation has already refused symbolic links inside a
     * folder.
     */
    private static void copy(Path source, Path target) throws IOException {
        Path real = source.toRealPath();
        try (Stream<Path> all = Files.walk(real)) {
            for (Path from : all.toList()) {
                Path to = Files.copy(from, target.resolve(real.relativize(from)), LinkOption.NOFOLLOW_LINKS);
                if (!Files.isSymbolicLink(to) && OperatingSystem.hasModes(to)) {
                    Files.setPosixFilePermissions(
                            to, PosixFilePermissions.fromString(Files.isExecutable(from) ? "rwxr-xr-x" : "rw-r--r--"));
                }
            }
        }
    }
}
