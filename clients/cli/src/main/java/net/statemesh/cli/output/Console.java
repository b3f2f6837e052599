// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

import java.io.PrintStream;
import java.util.List;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;

/**
 * Results go to standard output, progress to standard error, so that a pipe sees results only. Threads may share a
 * console. It does not escape control characters.
 */
public final class Console implements DeployListener {
    private static final String GREEN = "\u001B[32m";
    private static final String DIM = "\u001B[2m";
    private static final String PLAIN = "\u001B[0m";

    private final PrintStream out;
    private final PrintStream err;
    private final boolean colours;
    private final boolean quiet;
    private final boolean live;

    /** Creates a console. {@code live} says that progress goes to a terminal, where lines can be redrawn. */
    public Console(PrintStream out, PrintStream err, boolean colours, boolean quiet, boolean live) {
        this.out = out;
        this.err = err;
        this.colours = colours;
        this.quiet = quiet;
        this.live = live && !quiet;
    }

    public void result(String line) {
        out.println(line);
    }

    /** Prints a progress line, unless {@code --quiet} is set. */
    @Override
    public void progress(String line) {
        if (!quiet) {
            err.println(line);
            err.flush();
        }
    }

    /** Prints a completed step as a progress line with a check mark. */
    @Override
    public void done(String line) {
        progress("  " + (colours ? GREEN + "✓" + PLAIN : "✓") + " " + line);
    }

    /** Prints what an operation is going to do, as progress lines. */
    public void show(OperationPlan plan) {
        plan.lines().forEach(line -> progress("  " + line));
    }

    /** Shows the plan of an operation that needs no confirmation, and runs it. */
    public <R> R perform(Operation<R> operation) {
        show(operation.plan());
        return operation.run(this);
    }

    public String dim(String text) {
        return colours ? DIM + text + PLAIN : text;
    }

    public boolean colours() {
        return colours;
    }

    /** Whether {@link #redraw} may be used. */
    public boolean isLive() {
        return live;
    }

    /** Replaces the last {@code previous} progress lines with {@code lines}. */
    public void redraw(int previous, List<String> lines) {
        StringBuilder text = new StringBuilder();
        if (previous > 0) {
            text.append("\u001B[").append(previous).append('A').append("\u001B[J");
        }
        lines.forEach(line -> text.append(line).append('\n'));
        err.print(text);
        err.flush();
    }
}
