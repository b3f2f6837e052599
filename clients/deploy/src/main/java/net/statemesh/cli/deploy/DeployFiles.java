// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.compose.Build;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.Stack;
import net.statemesh.images.BuildOptions;

/**
 * Compose files or manifests, and everything that they can refer to: other files, variables and build contexts. The
 * texts are not validated yet. A deploy calls it from one thread.
 */
public interface DeployFiles {
    /** The contents by file name, in the order in which they apply. */
    Map<String, String> texts();

    /** Warnings about files that were not read. */
    List<String> notes();

    ComposeProject compose();

    /** Calls {@code builder} with the sources of a compose service. They are valid only during that call. */
    BuiltImage build(Build build, BiFunction<BuildSource, BuildSettings, BuiltImage> builder);

    /** A plan or deploy of compose files calls this with their valid translation. It throws to refuse them. */
    default void check(Stack stack) {}

    /** A deploy of compose files calls this once everything is validated, before its first write. A plan does not. */
    default void beforeWriting() {}

    /** A deploy of compose files calls this when it has written an application, before it waits for the rollout. */
    default void afterWriting(String application) {}

    /** Whether the zone is asked to back up the volumes of the applications. */
    default boolean backsUpVolumes() {
        return false;
    }

    default boolean areCompose() {
        return texts().entrySet().stream().anyMatch(file -> ComposeProject.isOne(file.getKey(), file.getValue()));
    }

    /** The settings of a compose service's build, with the Dockerfile relative to the context. */
    static BuildSettings settings(Build build) {
        BuildOptions options = build.options();
        return BuildSettings.ofDockerfile(
                build.context().relativize(options.dockerfile()).toString(), options.target(), options.arguments());
    }
}
