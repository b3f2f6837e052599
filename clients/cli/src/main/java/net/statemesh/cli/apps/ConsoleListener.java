// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.List;
import net.statemesh.api.application.ReplicaStatus;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.source.PlanText;

/**
 * Shows the progress of a deploy on the console. Calls may come from different threads, but never overlap. Only the
 * Dockerfile is escaped, and all other text is printed as it is given.
 */
final class ConsoleListener implements DeployListener {
    private final Console console;
    private final boolean planIsResult;
    private ReplicaLines replicas;

    ConsoleListener(Console console) {
        this(console, false);
    }

    /** @param planIsResult whether a build plan goes to standard output, with its Dockerfile */
    ConsoleListener(Console console, boolean planIsResult) {
        this.console = console;
        this.planIsResult = planIsResult;
        this.replicas = new ReplicaLines(console);
    }

    @Override
    public void progress(String line) {
        keepReplicaLines();
        console.progress(line);
    }

    @Override
    public void done(String line) {
        keepReplicaLines();
        console.done(line);
    }

    @Override
    public void buildPlan(List<String> summary, String dockerfile) {
        summary.forEach(planIsResult ? console::result : this::progress);
        if (planIsResult && !dockerfile.isEmpty()) {
            ("\n" + dockerfile.strip() + "\n\n")
                    .lines()
                    .map(PlanText::printable)
                    .forEach(console::result);
        }
    }

    @Override
    public void buildOutput(String line) {
        progress("    " + console.dim(line));
    }

    @Override
    public void replicas(List<ReplicaStatus> current) {
        replicas.show(current);
    }

    /** Starts a new block of replica lines, because redrawing the old one would erase the next line. */
    private void keepReplicaLines() {
        replicas = new ReplicaLines(console);
    }
}
