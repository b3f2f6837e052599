// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import java.util.Map;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.images.BuildOptions;
import org.jspecify.annotations.Nullable;

/**
 * The user's choices for a build. A null value is detected from the sources. Only the arguments are validated here;
 * {@code Overrides} and {@code FolderBuild} check the other settings.
 *
 * @param dockerfile relative to the source folder
 * @param target the Dockerfile stage to build
 * @param pages the folder of the build output that is served as a static site
 * @param singlePage whether a static site serves index.html for unknown paths
 */
public record BuildSettings(
        @Nullable SourceKind kind,
        @Nullable String dockerfile,
        @Nullable String target,
        Map<String, String> arguments,
        @Nullable String buildCommand,
        @Nullable String startCommand,
        @Nullable String baseImage,
        @Nullable String buildImage,
        @Nullable String pages,
        boolean singlePage) {
    public static final BuildSettings DEFAULT =
            new BuildSettings(null, null, null, Map.of(), null, null, null, null, null, false);

    public BuildSettings {
        // BuildOptions validates and sorts them.
        arguments = new BuildOptions(BuildOptions.USUAL.dockerfile(), target, arguments).arguments();
    }

    /** For a compose service. */
    public static BuildSettings ofDockerfile(
            String dockerfile, @Nullable String target, Map<String, String> arguments) {
        return new BuildSettings(
                SourceKind.DOCKERFILE, dockerfile, target, arguments, null, null, null, null, null, false);
    }

    /** Pins the result of the detection, for a builder that receives only some of the files. */
    public BuildSettings detected(SourceKind found, @Nullable String foundDockerfile) {
        return new BuildSettings(
                found,
                foundDockerfile,
                target,
                arguments,
                buildCommand,
                startCommand,
                baseImage,
                buildImage,
                pages,
                singlePage);
    }

    /** Omits the values of the arguments, which can be secret. */
    @Override
    public String toString() {
        return "BuildSettings[" + kind + ", " + arguments.keySet() + "]";
    }
}
