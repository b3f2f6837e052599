// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.Environment;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.RemoteCommand;

/** Runs a command in a container with the CLI's standard streams. Each method returns the command's exit code. */
public record AttachedCommand(Environment environment, ApiClient api, String project, Logs.Source target) {
    /** Gives the command a TTY. Standard input and output must be a terminal. */
    public int inTerminal(List<String> command) {
        try (RemoteCommand remote = start(command, true, true);
                RawTerminal raw = RawTerminal.enter()) {
            raw.watchSize(size -> remote.resize(size.columns(), size.rows()));
            return exitCode(remote, environment.in());
        }
    }

    public int withoutInput(List<String> command) {
        try (RemoteCommand remote = start(command, false, false)) {
            return remote.exitCode();
        }
    }

    /** Passes input on as it arrives. If the server cannot end a command's input, piped input is read first. */
    public int withStandardInput(List<String> command) throws IOException {
        Optional<RemoteCommand> streaming = environment.inIsTerminal()
                ? Optional.of(start(command, true, false))
                : RemoteCommand.startWithClosableInput(
                        api, call(command, true, false), environment.out(), environment.err());
        if (streaming.isEmpty()) {
            return withInput(command, environment.in());
        }
        try (RemoteCommand remote = streaming.get()) {
            return exitCode(remote, environment.in());
        }
    }

    /** Reads the input to its end first. The container needs {@code sh} and {@code head}. */
    public int withInput(List<String> command, InputStream input) throws IOException {
        try (CountedInput content = CountedInput.of(input::transferTo);
                InputStream counted = content.open();
                RemoteCommand remote = start(content.commandFor(command), true, false)) {
            return exitCode(remote, counted);
        }
    }

    private RemoteCommand start(List<String> command, boolean input, boolean terminal) {
        return RemoteCommand.start(api, call(command, input, terminal), environment.out(), environment.err());
    }

    private RemoteCommand.Call call(List<String> command, boolean input, boolean terminal) {
        return new RemoteCommand.Call(project, target.pod(), target.container(), command, input, terminal);
    }

    private static int exitCode(RemoteCommand remote, InputStream input) {
        // Use a separate thread, because the command may exit while a read of the input blocks.
        Thread.ofVirtual().name("command input").start(() -> remote.pump(input));
        return remote.exitCode();
    }
}
