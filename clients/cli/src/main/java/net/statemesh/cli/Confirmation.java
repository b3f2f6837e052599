// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.operation.OperationPlan;
import picocli.CommandLine.Option;

/**
 * Mixin for destructive commands: they ask for confirmation unless {@code --yes} is given. After a refusal, the command
 * only has to return, and the process exits with 1.
 */
public final class Confirmation {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    /** Prints a warning, if there is one, and asks in a terminal whether to continue. A script continues. */
    public boolean despite(Session session, Optional<String> warning) {
        if (warning.isEmpty()) {
            return true;
        }
        if (isInteractive(session) && !yes) {
            return given(session, warning.get() + " Continue?");
        }
        session.console().progress("Warning: " + warning.get());
        return true;
    }

    /** Shows the plan, and asks its question. Throws if there is neither a terminal nor {@code --yes}. */
    public boolean given(Session session, OperationPlan plan) {
        session.console().show(plan);
        return given(session, plan.question());
    }

    /** Shows the plan, and asks its question in a terminal if something stops. A script continues. */
    public boolean despite(Session session, OperationPlan plan) {
        session.console().show(plan);
        return plan.stops().isEmpty() || !isInteractive(session) || given(session, plan.question());
    }

    private static boolean isInteractive(Session session) {
        return session.environment().inIsTerminal() && session.environment().errIsTerminal();
    }

    /** Whether the user confirmed. Throws if there is neither a terminal nor {@code --yes}. */
    public boolean given(Session session, String question) {
        if (yes) {
            return true;
        }
        Environment environment = session.environment();
        if (!environment.inIsTerminal()) {
            throw new StateMeshException(
                    CliErrors.NEEDS_ANSWER,
                    question + " Confirmation is required.",
                    List.of("standard input is not a terminal"),
                    List.of("--yes"));
        }
        environment.err().print(question + " [y/N] ");
        environment.err().flush();
        try {
            String answer =
                    new BufferedReader(new InputStreamReader(environment.in(), StandardCharsets.UTF_8)).readLine();
            boolean agreed = answer != null
                    && List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
            if (!agreed) {
                session.decline();
                session.console().progress("nothing changed");
            }
            return agreed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
