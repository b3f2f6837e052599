// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.io.IOException;
import java.util.concurrent.Callable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The options that the {@code vms} commands share. */
@Command(mixinStandardHelpOptions = true)
abstract class VmVerb implements Callable<Integer> {
    final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    VmVerb(Session session) {
        this.session = session;
    }

    /** Returns the exit code. */
    abstract int run(ProjectVms machines, Console console) throws IOException, InterruptedException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ApiClient api = session.api()) {
            return run(new ProjectVms(api, project.name(session)), session.console());
        }
    }
}
