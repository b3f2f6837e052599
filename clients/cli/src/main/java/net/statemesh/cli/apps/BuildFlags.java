// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.images.BuildOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: how {@code deploy} builds a folder. */
final class BuildFlags {
    @Option(names = "--dockerfile", paramLabel = "FILE", description = "The Dockerfile, relative to the folder.")
    @Nullable
    Path dockerfile;

    @Option(names = "--target", paramLabel = "STAGE", description = "The stage of the Dockerfile to end with.")
    @Nullable
    String target;

    @Option(
            names = "--build-arg",
            paramLabel = "NAME[=VALUE]",
            description = "Variable of the build; without a value, that of your environment. Repeatable.")
    List<String> arguments = new ArrayList<>();

    boolean isEmpty() {
        return dockerfile == null && target == null && arguments.isEmpty();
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
        return new BuildOptions(dockerfile == null ? BuildOptions.USUAL.dockerfile() : dockerfile, target, values);
    }
}
