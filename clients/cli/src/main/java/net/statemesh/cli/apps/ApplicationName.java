// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Mixin for the application that a command acts on. */
final class ApplicationName {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Application name or ID, or a unique prefix of either.")
    private @Nullable String name;

    /** For compatibility with StateMesh's public CLI. */
    @Option(names = "--id", paramLabel = "ID", hidden = true)
    private @Nullable String id;

    String value() {
        String given = name == null ? id : name;
        if (given == null || (name != null && id != null)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    given == null ? "NAME is missing." : "NAME and --id both identify the application: give only one.",
                    "statemesh apps list");
        }
        return given;
    }
}
