// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.compose.Build;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.WorkFolder;

/** Builds an image that adds the files of large bind mounts to a service's image. */
final class FileLayer {
    private FileLayer() {}

    /** @param builder builds and pushes a folder with a Dockerfile */
    static <T> T build(Build.Layer layer, Function<Build, T> builder) {
        try (WorkFolder work = WorkFolder.create()) {
            Path root = Files.createDirectory(work.path().resolve("files"));
            List<String> lines = new ArrayList<>(List.of("FROM " + qualified(layer.image())));
            for (Map.Entry<String, Path> mount : new TreeMap<>(layer.mounts()).entrySet()) {
                String name = Integer.toString(lines.size());
                copy(mount.getValue(), root.resolve(name));
                String target = mount.getKey().replace("$", "\\$");
                lines.add("COPY "
                        + JsonNodeFactory.instance
                                .arrayNode()
                                .add("files/" + name)
                                .add(target));
            }
            Path dockerfile = Files.write(work.path().resolve("Dockerfile"), lines);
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

    /** Compose takes an image without a registry from Docker Hub; buildah would search its own list of registries. */
    static String qualified(String image) {
        int slash = image.indexOf('/');
        if (slash < 0) {
            return "docker.io/library/" + image;
        }
        return image.substring(0, slash).matches("localhost|.*[.:].*") ? image : "docker.io/" + image;
    }

    /** Every user of the container may read the copies. The translation has already refused symbolic links inside a folder. */
    private static void copy(Path source, Path target) throws IOException {
        Path real = source.toRealPath();
        try (Stream<Path> all = Files.walk(real)) {
            for (Path from : all.toList()) {
                Path to = Files.copy(from, target.resolve(real.relativize(from)), LinkOption.NOFOLLOW_LINKS);
                if (!Files.isSymbolicLink(to)) {
                    Files.setPosixFilePermissions(
                            to, PosixFilePermissions.fromString(Files.isExecutable(from) ? "rwxr-xr-x" : "rw-r--r--"));
                }
            }
        }
    }
}
