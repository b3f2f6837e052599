// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** The entry point of the portable archive. It has every command that only talks to a zone or a chain. */
public final class PortableMain {
    private static final List<String> LINUX_COMMANDS = List.of("up", "down", "status", "doctor", "trust", "dev");

    private PortableMain() {}

    public static void main(String[] arguments) {
        List<CommandEntry> missing = LINUX_COMMANDS.stream()
                .<CommandEntry>map(
                        name -> new CommandEntry.Leaf(name, "Not in the portable CLI.", _ -> new Missing(name), true))
                .toList();
        System.exit(Commands.run(Environment.ofProcess(), missing, arguments));
    }

    @Command
    private static final class Missing implements Callable<Integer> {
        private final String name;

        @Unmatched
        @SuppressWarnings("unused") // picocli then accepts every argument
        private final List<String> arguments = new ArrayList<>();

        Missing(String name) {
            this.name = name;
        }

        @Override
        public Integer call() {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "'" + name + "' manages a zone on a Linux machine, and the portable CLI does not have it.",
                    List.of(),
                    List.of("statemesh login URL, to use a zone that runs elsewhere"));
        }
    }
}
