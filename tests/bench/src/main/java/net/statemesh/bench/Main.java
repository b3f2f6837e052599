// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the benchmarks named on the command line, or all of them. Results go to standard output, and progress and load to standard error. */
public final class Main {
    private static final int UNKNOWN_NAME = 1;
    private static final int MEASUREMENT_FAILED = 2;

    private final Host host;
    private final Properties settings;
    private final PrintStream out;
    private final PrintStream err;

    Main(Host host, Properties settings, PrintStream out, PrintStream err) {
        this.host = host;
        this.settings = settings;
        this.out = out;
        this.err = err;
    }

    /** Exit code 0 when everything ran, 1 for an unknown name, 2 when a benchmark failed. */
    public static void main(String[] args) {
        Main main = new Main(Host.local(), System.getProperties(), System.out, System.err);
        System.exit(main.run(List.of(args), registered()));
    }

    static List<Benchmark> registered() {
        return ServiceLoader.load(Benchmark.class).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing(Benchmark::name))
                .toList();
    }

    int run(List<String> names, List<Benchmark> known) {
        if (names.contains("--list")) {
            known.forEach(each -> list(each.name(), Estimates.MINUTES.get(each.name())));
            list(Headline.NAME, Headline.totalMinutes());
            return 0;
        }
        boolean headline = names.contains(Headline.NAME);
        if (headline && names.size() > 1) {
            err.println("bench: 'headline' cannot be combined with other names.");
            return UNKNOWN_NAME;
        }
        List<Benchmark> chosen = new ArrayList<>();
        for (String name : headline ? Headline.BENCHMARKS : names) {
            List<Benchmark> found =
                    known.stream().filter(b -> b.name().equals(name)).toList();
            if (found.isEmpty()) {
                err.println("bench: no benchmark '" + name + "'. Known: "
                        + known.stream().map(Benchmark::name).collect(Collectors.joining(", ")));
                return UNKNOWN_NAME;
            }
            chosen.addAll(found);
        }
        try {
            boolean passed = headline ? runHeadline(chosen) : runUntilFailure(names.isEmpty() ? known : chosen);
            return passed ? 0 : MEASUREMENT_FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            err.println("bench: the run was interrupted.");
            return MEASUREMENT_FAILED;
        }
    }

    private boolean runUntilFailure(List<Benchmark> benchmarks) throws InterruptedException {
        for (int i = 0; i < benchmarks.size(); i++) {
            progress(benchmarks, i, Estimates.MINUTES.get(benchmarks.get(i).name()));
            if (!measure(benchmarks.get(i))) {
                return false;
            }
        }
        return true;
    }

    private boolean runHeadline(List<Benchmark> benchmarks) throws InterruptedException {
        Headline.SETTINGS.forEach(settings::putIfAbsent);
        long start = host.nanoTime();
        List<String> failed = new ArrayList<>();
        for (int i = 0; i < benchmarks.size(); i++) {
            Benchmark benchmark = benchmarks.get(i);
            progress(benchmarks, i, Headline.minutes(benchmark.name()));
            if (!measure(benchmark)) {
                failed.add(benchmark.name());
            }
        }
        elapsed(Headline.NAME, start);
        if (!failed.isEmpty()) {
            err.println("bench: these benchmarks failed: " + String.join(", ", failed));
        }
        return failed.isEmpty();
    }

    private boolean measure(Benchmark benchmark) throws InterruptedException {
        String name = benchmark.name();
        LoadReport load = new LoadReport(host, err);
        load.cpu();
        load.sample("before " + name);
        long start = host.nanoTime();
        String statAtStart = host.proc("stat");
        try {
            benchmark.run(new Figures(out));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | AssertionError | LinkageError e) { // Test fixtures and native libraries throw errors.
            err.println("bench: " + name + " failed: " + e);
            return false;
        } finally {
            elapsed(name, start);
        }
        load.stealSince(statAtStart, "during " + name);
        load.sample("after " + name);
        return true;
    }

    private void list(String name, @Nullable Integer minutes) {
        out.printf("%-20s %s%n", name, estimate(minutes));
    }

    private void progress(List<Benchmark> benchmarks, int index, @Nullable Integer minutes) {
        err.printf(
                "bench: [%s/%s] %s, %s%n",
                index + 1, benchmarks.size(), benchmarks.get(index).name(), estimate(minutes));
    }

    private void elapsed(String name, long startNanos) {
        Duration time = Duration.ofNanos(host.nanoTime() - startNanos);
        err.println("bench: " + name + " took " + time.toMinutes() + " min " + time.toSecondsPart() + " s");
    }

    private static String estimate(@Nullable Integer minutes) {
        return minutes == null ? "no estimate" : minutes + " min (estimate)";
    }
}
