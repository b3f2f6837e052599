// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import picocli.CommandLine.Option;

/** The flags of {@code apps deploy} that say how a compose file is read. */
final class FileFlags {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Of a compose file: also the services of this profile. Repeatable.")
    List<String> profiles = new ArrayList<>();

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "Of a compose file: its variables, in place of .env. Repeatable.")
    List<Path> envFiles = new ArrayList<>();

    @Option(
            names = "--remove-orphans",
            description = "Of a compose file: delete services that have left it; their volumes stay.")
    boolean removeOrphans;

    /** Throws if a flag is given that needs a compose file. */
    void refuseComposeFlags() {
        if (!profiles.isEmpty() || removeOrphans) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--profile and --remove-orphans go with a compose file only.",
                    List.of(),
                    List.of("statemesh deploy -f compose.yaml"));
        }
    }

    /** Throws if any flag is given: manifests describe everything themselves. */
    void refuseForManifests() {
        refuseComposeFlags();
        if (!envFiles.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--env-file cannot be used with manifests.",
                    List.of(),
                    List.of(
                            "put the variables into the manifest",
                            "statemesh deploy NAME --env-file FILE sets them on an existing application"));
        }
    }

    List<Path> absoluteEnvFiles() {
        return envFiles.stream().map(file -> file.toAbsolutePath().normalize()).toList();
    }
}
