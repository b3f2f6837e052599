// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command whose result is printed either as text or as a document. */
@Command(mixinStandardHelpOptions = true)
public abstract class ResultCommand implements Callable<Integer> {
    protected final Session session;

    @Mixin
    private final OutputOption output = new OutputOption();

    protected ResultCommand(Session session) {
        this.session = session;
    }

    /** Prints the result and returns 0. */
    protected int report(JsonNode document, String text) {
        session.console().result(output.format().isDocument() ? Documents.text(document, output.format()) : text);
        return 0;
    }
}
