// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.nio.file.Path;
import java.util.Map;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.SiteOptions;

/**
 * Builds and pushes the images of one application. Each result has the name by which nodes pull it. Calls block, come
 * from one thread, and throw on failure. The caller owns the folders, and may remove them after the call.
 */
public interface ImageEngine {
    DockerfileBuild.Built build(Path folder, BuildOptions options);

    /** Builds a Dockerfile that StateMesh has written. Its steps can write to {@code RecipeBuild.CACHE}. */
    DockerfileBuild.Built buildRecipe(Path folder, String dockerfile, Map<String, String> arguments);

    /**
     * As {@link #buildRecipe}, but copies the image's files into the empty folder {@code target} and pushes nothing.
     */
    void exportRecipe(Path folder, String dockerfile, Map<String, String> arguments, Path target);

    /** Pushes a web server with these pages. */
    String packSite(Path folder, SiteOptions options);
}
