// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.status;

import java.util.List;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.HealthReport;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;

/** Prints health checks. */
public record HealthPage(Console console) {
    /** Prints a report in the chosen format, and returns the exit code. */
    public int print(HealthReport report, OutputOption output) {
        if (!output.print(console, report.zone(), () -> Json.tree(report))) {
            console.result((report.zone().isEmpty() ? "" : "zone " + report.zone() + " · ")
                    + (report.ready() ? "ready" : "not ready"));
            print(report.checks());
        }
        return report.ready() ? 0 : ErrorKind.PLATFORM.exitCode();
    }

    /** The components that pass share one line. */
    public void print(List<Check> checks) {
        console.result("");
        int running = 0;
        for (Check check : checks) {
            if (check.passes() && check.name().equals("component")) {
                running++;
                continue;
            }
            console.result(
                    (check.passes() ? "  ✓ " : check.fails() ? "  ✗ " : "  ! ") + check.title() + ": " + check.cause());
            if (!check.remedy().isEmpty()) {
                console.result("      " + check.remedy());
            }
        }
        if (running > 0) {
            console.result("  ✓ components that run: " + running);
        }
    }
}
