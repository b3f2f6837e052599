// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Duration;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.join.PublicChain;
import net.statemesh.launcher.join.Steps;
import picocli.CommandLine.Option;

/** Mixin for joining and leaving: {@code --timeout}. */
final class StepTimeout {
    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "15m",
            converter = WaitOptions.Converter.class,
            description = "How long to wait for each step, such as 30s, 5m or 1h (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    PublicChain chain(Session session) {
        return new NetworkFileChain(new ControlProgress(
                line -> session.console().progress("  … " + line), session.console()::done, timeout));
    }

    Steps steps(Session session) {
        return new Steps(session.console(), timeout);
    }
}
