// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Format;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.status.IsolationReport;
import net.statemesh.launcher.up.UpResult;
import net.statemesh.machine.Json;

/** What {@code up} prints when the zone is ready. */
final class UpPage {
    private final Console console;
    private final Typed typed;

    UpPage(Console console, Typed typed) {
        this.console = console;
        this.typed = typed;
    }

    void print(Format format, UpResult result, String consoleUrl) {
        if (format.isDocument()) {
            console.result(
                    Documents.render(format, Json.<ObjectNode>tree(result).put("console", consoleUrl)));
            return;
        }
        result.isolationWarnings().forEach(warning -> console.result("  ! " + warning));
        if (!result.isolationWarnings().isEmpty()) {
            console.progress("    To fix this, " + typed.advice(IsolationReport.REMEDY));
        }
        if (result.example() != null) {
            console.result("");
            console.result("  " + result.example().url());
        }
        console.progress("");
        console.progress("  Console: " + consoleUrl + " (to sign in: " + typed.advice("statemesh console") + ")");
        console.progress("  To make browsers trust its certificate: " + typed.asRoot("trust"));
        console.progress("  Next: " + typed.advice("statemesh apps list · statemesh status · statemesh down"));
    }
}
