// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin for commands that work inside a project. It does not check that the project exists. */
public final class ProjectOption {
    @Option(
            names = {"-p", "--project"},
            paramLabel = "PROJECT",
            description = "Project (default: STATEMESH_PROJECT, then the current project, then 'default').")
    private @Nullable String project;

    public String name(Session session) {
        String name = project == null ? session.context().project().value() : project;
        if (!Hostnames.isDnsLabel(name)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The project name '" + name + "' is not a DNS label (a-z, 0-9 and -; at most 63 characters).",
                    "statemesh projects list");
        }
        return name;
    }
}
