// SPDX-License-Identifier: Apache-2.0
package net.statemesh.simulator;

import java.util.function.Consumer;

/** Runs a simulation over a row of seeds. */
public final class Seeds {
    /** Progress is told about so often. */
    private static final int PROGRESS_LINES = 10;

    private static final int MAX_SEEDS_PER_LINE = 100;
    private static final int QUICK_DIVISOR = 10;

    private Seeds() {}

    /**
     * Returns how many seeds or rounds a test runs: a tenth of {@code all} if the system property {@code statemesh.seeds} is {@code quick}, as
     * in {@code ./build test}, and otherwise all of them.
     */
    public static int count(int all) {
        return "quick".equals(System.getProperty("statemesh.seeds")) ? Math.ceilDiv(all, QUICK_DIVISOR) : all;
    }

    /**
     * Runs one world for each seed.
     *
     * @param lines told of progress, and of each seed that failed with the command that repeats it
     * @return how many failed
     */
    public static int run(Simulation simulation, long firstSeed, int count, Consumer<String> lines) {
        int every = Math.clamp(count / PROGRESS_LINES, 1, MAX_SEEDS_PER_LINE);
        int failed = 0;
        for (int i = 1; i <= count; i++) {
            long seed = firstSeed + i - 1;
            switch (runSeed(simulation, seed)) {
                case Simulation.Outcome.Held held -> {
                    if (i % every == 0) {
                        lines.accept(
                                simulation.name() + " " + i + "/" + count + ": seed " + seed + ": " + held.summary());
                    }
                }
                case Simulation.Outcome.Violated violated -> {
                    failed++;
                    lines.accept(simulation.name() + " seed " + seed + " FAILED: " + violated.what());
                    lines.accept("  replay: ./build sim " + simulation.name() + " --seed " + seed);
                }
            }
        }
        return failed;
    }

    /** A world that breaks down is a failure of its seed, not of the run. */
    private static Simulation.Outcome runSeed(Simulation simulation, long seed) {
        try {
            return simulation.run(seed);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            StackTraceElement[] trace = e.getStackTrace();
            return new Simulation.Outcome.Violated(e + (trace.length == 0 ? "" : " at " + trace[0]));
        }
    }
}
