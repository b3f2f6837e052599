// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import java.util.concurrent.Callable;
import net.statemesh.api.Hostnames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What the verbs share. */
@Command(mixinStandardHelpOptions = true)
abstract class VolumeVerb implements Callable<Integer> {
    final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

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

    static String label(String what, String name) {
        if (!Hostnames.isDnsLabel(name)) {
            throw VolumeErrors.of(
                    CliErrors.USAGE,
                    what + " is '" + name + "': accepted is a name of a-z, 0-9 and -, of at most 63 characters.");
        }
        return name;
    }
}
