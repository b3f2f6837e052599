// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A build by a Dockerfile that StateMesh has written. Its steps find {@value #CACHE} as the last build of the application left it.
 *
 * @param folder what the Dockerfile copies from
 * @param dockerfile its text
 * @param repository project and application
 * @param caches where this machine keeps the caches of builds
 */
public record RecipeBuild(
        Path folder, String dockerfile, Map<String, String> arguments, String repository, Path caches) {
    public static final String CACHE = "/tmp/cache";

    private static final List<String> NEXT = List.of(
            "put the project right and deploy again; --dry-run shows every step",
            "--build-command, --base-image and --build-image change them, and a Dockerfile of your own replaces them");

    /** Builds the image and pushes it. */
    public DockerfileBuild.Built push(String registry, DockerfileBuild.Credentials credentials) {
        return DockerfileBuild.inWorkFolder(folder, work -> build(work).push(work, registry, credentials));
    }

    /** Builds it and copies all its files into {@code target}, which exists. */
    public void export(Path target) {
        DockerfileBuild.inWorkFolder(folder, work -> {
            build(work).export(target);
            return target;
        });
    }

    private LocalImage build(Path work) throws IOException {
        Buildah.require();
        Path file = Files.writeString(work.resolve("Dockerfile"), dockerfile);
        // a volume and not RUN --mount, which the buildah of Ubuntu 22.04 does not know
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
