// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Passes a command's options on to another process. */
final class GivenOptions {
    private GivenOptions() {}

    static List<String> among(CommandSpec command, String... names) {
        List<String> arguments = new ArrayList<>();
        for (String name : names) {
            OptionSpec option = command.commandLine().getParseResult().matchedOption(name);
            if (option != null && !Boolean.FALSE.equals(option.getValue())) {
                arguments.add(
                        option.typeInfo().isBoolean()
                                ? name
                                : name + "=" + option.originalStringValues().getLast());
            }
        }
        return arguments;
    }
}
