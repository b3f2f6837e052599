// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The options that the {@code files} commands share. */
@Command(mixinStandardHelpOptions = true)
abstract class FilesVerb implements Callable<Integer> {
    final Session session;

    @Mixin
    final OutputOption output = new OutputOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    FilesVerb(Session session) {
        this.session = session;
    }

    /** Returns the exit code. */
    abstract int run(ProjectFileSystems fileSystems, Console console);

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            return run(new ProjectFileSystems(api, project.name(session)), session.console());
        }
    }

    /** Prints the result in the format of {@code --output}. */
    final void print(String name, JsonNode document, Consumer<Facts> describe) {
        if (!output.print(session.console(), name, () -> document)) {
            describe.accept(new Facts(session.console()));
        }
    }
}
