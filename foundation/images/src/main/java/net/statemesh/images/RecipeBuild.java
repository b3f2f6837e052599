// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A build from a generated Dockerfile. The folder {@value #CACHE} persists between builds of the application.
 *
 * @param folder the build context
 * @param dockerfile the Dockerfile's text
 * @param repository the project and application
 * @param caches the folder of this machine's build caches
 */
public record RecipeBuild(
        Path folder, String dockerfile, Map<String, String> arguments, String repository, Path caches) {
    public static final String CACHE = "/tmp/cache";

    private static final List<String> NEXT = List.of(
            "fix the project and deploy again; --dry-run shows every step",
            "--build-command, --base-image and --build-image change them, and a Dockerfile of your own replaces them");

    public DockerfileBuild.Built push(String registry, DockerfileBuild.Credentials credentials) {
        return DockerfileBuild.inWorkFolder(folder, work -> build(work).push(work, registry, credentials));
    }

    /** Builds the image and copies its files into the existing folder {@code target}. */
    public void export(Path target) {
        DockerfileBuild.inWorkFolder(folder, work -> {
            build(work).export(target);
            return target;
        });
    }

    private LocalImage build(Path work) throws IOException {
        Buildah.require();
        Path file = Files.writeString(work.resolve("Dockerfile"), dockerfile);
        // Use a volume, because the buildah of Ubuntu 22.04 does not support RUN --mount.
        String volume = "--volume=" + new BuildCaches(caches).of(repository) + ":" + CACHE;
        return LocalImage.build(
                folder.toAbsolutePath(),
                new BuildOptions(file, null, arguments),
                List.of(volume),
                repository,
                work,
                hints -> NEXT);
    }

    @Override
    public String toString() {
        return "RecipeBuild[" + repository + "]";
    }
}
