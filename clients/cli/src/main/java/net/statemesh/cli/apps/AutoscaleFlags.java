// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.manifest.Schema;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The autoscaling flags of {@code apps scale}. Omitted settings keep their values, but giving any target replaces all
 * targets.
 */
final class AutoscaleFlags {
    @Option(
            names = "--min",
            paramLabel = "N",
            description = "Minimum number of replicas (default: 1). With 0, an idle application scales to zero.")
    private @Nullable Integer min;

    @Option(names = "--max", paramLabel = "N", description = "Maximum number of replicas.")
    private @Nullable Integer max;

    @Option(names = "--requests", paramLabel = "N", description = "Target requests per second for each replica.")
    private @Nullable Integer requests;

    @Option(
            names = "--cpu",
            paramLabel = "PERCENT",
            converter = Percent.class,
            description = "Target CPU usage, as a percentage of the CPU request.")
    private @Nullable Integer cpu;

    @Option(
            names = "--memory",
            paramLabel = "PERCENT",
            converter = Percent.class,
            description = "Target memory usage, as a percentage of the memory request.")
    private @Nullable Integer memory;

    @Option(
            names = "--calm",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "Stabilization window before scaling down (default: 5m).")
    private @Nullable Duration calm;

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "With --min 0, the time without requests before scaling to zero (default: 5m).")
    private @Nullable Duration idle;

    /** Parses {@code 70} and {@code 70%}. */
    public static final class Percent implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("\\d{1,6}%?")) {
                throw new TypeConversionException(
                        "'" + text + "' is not a percentage: use a value such as 70%, or set amounts with apps deploy");
            }
            return Integer.valueOf(text.replace("%", ""));
        }
    }

    boolean isGiven() {
        return givesTarget() || Stream.of(min, max, calm, idle).anyMatch(Objects::nonNull);
    }

    private boolean givesTarget() {
        return requests != null || cpu != null || memory != null;
    }

    /** Applies the flags to the application's settings. Throws if the zone would reject the result. */
    Autoscaling over(ApplicationView application) {
        ApplicationSpec spec = Statuses.spec(application.object());
        if (spec.autoscaling() == null && max == null && (givesTarget() || !Objects.equals(min, 0))) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--max is missing: set it to the maximum number of replicas.",
                    "statemesh apps scale " + application.name() + " --min 1 --max 5 --requests 50");
        }
        int window = Autoscaling.DEFAULT_WINDOW_SECONDS;
        Autoscaling before =
                Objects.requireNonNullElse(spec.autoscaling(), new Autoscaling(1, 1, null, null, null, window, window));
        Autoscaling wanted = new Autoscaling(
                Objects.requireNonNullElse(min, before.minReplicas()),
                Objects.requireNonNullElse(max, before.maxReplicas()),
                givesTarget() ? requests : before.requestsPerSecond(),
                givesTarget() ? cpu : before.cpuPercent(),
                givesTarget() ? memory : before.memoryPercent(),
                calm == null ? before.calmSeconds() : seconds(calm),
                idle == null ? before.idleSeconds() : seconds(idle));
        ApplicationSpec changed = spec.toBuilder().autoscaling(wanted).build();
        List<String> mistakes = Stream.concat(
                        Schema.ofApplications().check(Statuses.tree(changed)).stream(),
                        ApplicationValidation.ofAutoscaling(changed).stream())
                .map(Violation::sentence)
                .toList();
        if (!mistakes.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "'" + application.name() + "' cannot scale like this: " + Words.count(mistakes.size(), "mistake")
                            + ".",
                    mistakes,
                    List.of("statemesh apps scale --help"));
        }
        return wanted;
    }

    private static int seconds(Duration time) {
        return Math.clamp(time.toSeconds(), 0, Integer.MAX_VALUE);
    }

    /** Returns a text such as {@code 0 to 5 replicas by 50 requests/s each}. */
    static String describe(Autoscaling spec) {
        List<String> targets = new ArrayList<>();
        if (spec.requestsPerSecond() != null) {
            targets.add(spec.requestsPerSecond() + " requests/s each");
        }
        if (spec.cpuPercent() != null) {
            targets.add(spec.cpuPercent() + "% CPU");
        }
        if (spec.memoryPercent() != null) {
            targets.add(spec.memoryPercent() + "% memory");
        }
        return spec.minReplicas() + " to " + Words.count(spec.maxReplicas(), "replica")
                + (targets.isEmpty() ? "" : " by " + String.join(", ", targets))
                + (spec.sleeps() ? "; sleeps after " + spec.idleSeconds() + " s without a request" : "");
    }
}
