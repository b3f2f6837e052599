// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.source.Overrides;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.images.BuildOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: how {@code deploy} builds a folder. */
final class BuildFlags {
    @Option(
            names = "--as",
            paramLabel = "KIND",
            description = "Project type, instead of detecting it: ${COMPLETION-CANDIDATES}.")
    @Nullable
    SourceKind kind;

    @Option(
            names = "--dockerfile",
            paramLabel = "FILE",
            description = "Path of the Dockerfile, relative to the folder.")
    @Nullable
    String dockerfile;

    @Option(names = "--target", paramLabel = "STAGE", description = "Dockerfile stage to build.")
    @Nullable
    String target;

    @Option(
            names = "--build-arg",
            paramLabel = "NAME[=VALUE]",
            description = "Build variable. Without a value, it is read from your environment. Repeatable.")
    List<String> arguments = new ArrayList<>();

    @Option(
            names = "--build-command",
            paramLabel = "COMMAND",
            description = "Command that builds the project after its dependencies are installed.")
    @Nullable
    String buildCommand;

    @Option(
            names = "--start-command",
            paramLabel = "COMMAND",
            description = "Command that starts the application. It must listen on $PORT.")
    @Nullable
    String startCommand;

    @Option(names = "--base-image", paramLabel = "REF", description = "Base image that the application runs in.")
    @Nullable
    String baseImage;

    @Option(names = "--build-image", paramLabel = "REF", description = "Image that the project is built in.")
    @Nullable
    String buildImage;

    @Option(
            names = "--pages",
            paramLabel = "DIR",
            description = "Serve this folder of the build output as a static site.")
    @Nullable
    String pages;

    boolean isEmpty() {
        return arguments.isEmpty()
                && Stream.of(kind, dockerfile, target, buildCommand, startCommand, baseImage, buildImage, pages)
                        .allMatch(Objects::isNull);
    }

    Overrides overrides(@Nullable Integer port, BuildOptions options) {
        return new Overrides(
                kind,
                dockerfile,
                startCommand,
                buildCommand,
                baseImage,
                buildImage,
                pages,
                port,
                List.copyOf(options.arguments().keySet()));
    }

    BuildOptions options(Map<String, String> environment) {
        Map<String, String> values = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            String value = parts.length == 2 ? parts[1] : environment.get(argument);
            if (value == null) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "--build-arg is '" + argument + "', and your environment has no variable of that name.",
                        List.of(),
                        List.of("--build-arg " + argument + "=VALUE", "export " + argument + "=VALUE"));
            }
            values.put(parts[0], value);
        }
        return new BuildOptions(
                dockerfile == null ? BuildOptions.USUAL.dockerfile() : Path.of(dockerfile), target, values);
    }
}
