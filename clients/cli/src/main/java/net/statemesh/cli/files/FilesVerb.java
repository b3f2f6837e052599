// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.store.ProjectFileSystems;

/** The base of the {@code files} commands. */
abstract class FilesVerb extends ProjectVerb {
    FilesVerb(Session session) {
        super(session);
    }

    /** Returns the exit code. */
    abstract int run(ProjectFileSystems fileSystems, Console console);

    @Override
    protected final int runIn(ApiClient api, String project) {
        return run(new ProjectFileSystems(api, project), session.console());
    }

    /** Prints the result in the format of {@code --output}. */
    final void print(String name, JsonNode document, Consumer<Facts> describe) {
        if (!output.print(session.console(), name, () -> document)) {
            describe.accept(new Facts(session.console()));
        }
    }
}
