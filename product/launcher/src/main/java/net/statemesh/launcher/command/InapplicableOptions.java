// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import picocli.CommandLine.Model.CommandSpec;

/** Rejects options that would have no effect, instead of ignoring them. */
final class InapplicableOptions {
    private InapplicableOptions() {}

    /** @param situation completes the sentence "OPTION does not apply to" */
    static void reject(CommandSpec command, String situation, String... options) {
        for (String option : options) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new StateMeshException(
                        LauncherErrors.BAD_OPTION,
                        option + " does not apply to " + situation + ".",
                        "leave out " + option);
            }
        }
    }
}
