// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVolumes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base of the {@code volumes} commands. */
abstract class VolumeVerb extends ProjectVerb {
    @Spec
    private @Nullable CommandSpec command;

    VolumeVerb(Session session) {
        super(session);
    }

    abstract void run(ProjectVolumes volumes, Console console);

    @Override
    protected final int runIn(ApiClient api, String project) {
        run(new ProjectVolumes(api, project), session.console());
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
}
