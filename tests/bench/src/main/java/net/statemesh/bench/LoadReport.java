// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints the CPU and the load, and warns when the machine is busy. Warnings ignore the load average, which still includes the build or the
 * previous benchmark.
 */
final class LoadReport {
    /** The machine is busy when other work takes more than this share of all CPUs. */
    private static final int BUSY_THRESHOLD_PERCENT = 10;

    /** This delay lets the benchmark's own processes exit before a sample. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    private static final Duration SAMPLE_TIME = Duration.ofSeconds(1);
    private static final Pattern MODEL = Pattern.compile("(?m)^model name\\s*: (.+)");
    private static final Pattern LOAD_AVERAGE = Pattern.compile("^([\\d.]+) ");

    private final Host host;
    private final PrintStream err;

    LoadReport(Host host, PrintStream err) {
        this.host = host;
        this.err = err;
    }

    void cpu() {
        err.println("bench: CPU: " + find(MODEL, "cpuinfo") + ", "
                + Runtime.getRuntime().availableProcessors() + " available");
    }

    /** Samples the CPU usage while no benchmark runs. */
    void sample(String when) throws InterruptedException {
        host.pause(SETTLING_TIME);
        String start = host.proc("stat");
        host.pause(SAMPLE_TIME);
        Optional<Double> busy = CpuTimes.between(start, host.proc("stat")).map(CpuTimes::busyPercent);
        err.println(
                "bench: " + when + ": CPU usage " + format(busy) + ", load average " + find(LOAD_AVERAGE, "loadavg"));
        warn(when, busy);
    }

    /** Prints the steal time since a reading of {@code /proc/stat}. Samples miss most of it, because idle CPUs accrue none. */
    void stealSince(String start, String when) {
        Optional<Double> steal = CpuTimes.between(start, host.proc("stat")).map(CpuTimes::stealPercent);
        err.println("bench: " + when + ": steal time " + format(steal));
        warn(when, steal);
    }

    private void warn(String when, Optional<Double> percent) {
        if (percent.isEmpty()) {
            err.println("bench: warning: /proc/stat gave no usable sample " + when + ", so the machine may be busy.");
        } else if (percent.get() > BUSY_THRESHOLD_PERCENT) {
            err.println("bench: warning: the machine was busy " + when + " (threshold: " + BUSY_THRESHOLD_PERCENT
                    + "%), so the results are unreliable.");
        }
    }

    private String find(Pattern pattern, String file) {
        Matcher match = pattern.matcher(host.proc(file));
        return match.find() ? match.group(1) : "unknown";
    }

    private static String format(Optional<Double> percent) {
        return percent.map(value -> String.format(Locale.ROOT, "%.1f%%", value)).orElse("unknown");
    }
}
