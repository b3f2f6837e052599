// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import picocli.CommandLine.Option;

/** The flags of {@code apps deploy} for compose files and env files. */
final class FileFlags {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Also deploy the services of this compose profile. Repeatable.")
    List<String> profiles = new ArrayList<>();

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description =
                    "File of environment variables, stored in a Secret. With a compose file, it replaces .env. Repeatable.")
    List<Path> envFiles = new ArrayList<>();

    @Option(
            names = "--remove-orphans",
            description = "Delete services that are no longer in the compose file. Their volumes are kept.")
    boolean removeOrphans;

    /** Throws if a flag is given that needs a compose file. */
    void refuseComposeFlags() {
        if (!profiles.isEmpty() || removeOrphans) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--profile and --remove-orphans require a compose file.",
                    "statemesh deploy -f compose.yaml");
        }
    }

    /** Throws if any flag is given: manifests describe everything themselves. */
    void refuseForManifests() {
        refuseComposeFlags();
        if (!envFiles.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--env-file cannot be used with manifests.",
                    "put the variables into the manifest",
                    "statemesh deploy NAME --env-file FILE sets them on an existing application");
        }
    }

    List<Path> absoluteEnvFiles() {
        return envFiles.stream().map(file -> file.toAbsolutePath().normalize()).toList();
    }
}
