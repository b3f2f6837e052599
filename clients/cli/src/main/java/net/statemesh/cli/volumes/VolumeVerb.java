// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import java.util.concurrent.Callable;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options and the output that all {@code volumes} commands share. */
@Command(mixinStandardHelpOptions = true)
abstract class VolumeVerb implements Callable<Integer> {
    final Session session;

    @Mixin
    final OutputOption output = new OutputOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Spec
    private @Nullable CommandSpec command;

    VolumeVerb(Session session) {
        this.session = session;
    }

    abstract void run(ProjectVolumes volumes, Console console);

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            run(new ProjectVolumes(api, project.name(session)), session.console());
        }
        return 0;
    }

    /** The result is the volume as {@code volumes info} shows it now. */
    final void reportVolume(ProjectVolumes volumes, String name) {
        output.print(session.console(), name, () -> volumes.find(name).document());
    }

    final void warn(String text) {
        if (!text.isEmpty()) {
            session.environment().err().println("warning: " + text + ".");
        }
    }

    /** A large transfer outlasts any default timeout, so only a timeout that the user gave ends one that is advancing. */
    final TransferWatch transferWatch(ProjectVolumes volumes, WaitOptions wait) {
        boolean isGiven =
                command != null && command.commandLine().getParseResult().hasMatchedOption("--timeout");
        return new TransferWatch(volumes, session.console(), wait.timeout(), isGiven);
    }

    static String label(String what, String name) {
        if (!Hostnames.isDnsLabel(name)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    what + " is '" + name + "': it must consist of a-z, 0-9 and '-', and have at most 63 characters.");
        }
        return name;
    }
}
