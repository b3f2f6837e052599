// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.List;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.output.ErrorPage;

/** The entry point of the portable archive. It has every command that only talks to a zone or a chain. */
public final class PortableMain {
    private static final Set<String> LINUX_COMMANDS = Set.of("up", "down", "doctor", "support-bundle", "trust", "dev");

    private PortableMain() {}

    public static void main(String[] arguments) {
        Environment environment = Environment.ofProcess();
        System.exit(
                arguments.length > 0 && LINUX_COMMANDS.contains(arguments[0])
                        ? refuse(environment, arguments[0])
                        : Commands.run(environment, List.of(), arguments));
    }

    private static int refuse(Environment environment, String command) {
        StateMeshException error = new StateMeshException(
                CliErrors.USAGE,
                "'" + command + "' manages a zone on a Linux machine, and the portable CLI does not have it.",
                "statemesh login URL, to use a zone that runs elsewhere");
        environment.err().print(ErrorPage.text(error, environment.colours()));
        environment.err().flush();
        return error.code().kind().exitCode();
    }
}
