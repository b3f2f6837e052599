// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.health;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.health.Check;
import net.statemesh.daemon.Daemon;
import org.jspecify.annotations.Nullable;

/** Repeats a machine's checks, publishes them, and keeps them as metrics. A failure is a warning until the next round confirms it. */
public final class HealthMonitor implements MeterBinder {
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    private static final Duration RECHECK = Duration.ofSeconds(5);
    /** The rounds after a change that come early. A lasting failure, such as one dead node, must not triple the cost. */
    private static final int EARLY_ROUNDS = 6;

    private static final Logger LOG = Logger.getLogger(HealthMonitor.class.getName());

    private final Callable<List<Check>> observer;
    private final Consumer<List<Check>> publisher;
    private final Predicate<Check> isStandby;
    private Set<String> failed = Set.of();
    private int earlyRounds;
    private List<Check> checks = List.of();
    private @Nullable MultiGauge gauge;
    private volatile Map<Tags, Integer> values = Map.of();
    private volatile long evaluatedAt = Instant.now().getEpochSecond();

    public HealthMonitor(Callable<List<Check>> observer, Consumer<List<Check>> publisher) {
        this(observer, publisher, _ -> false);
    }

    /** Prometheus evaluates the alerts about a check that {@code isStandby}, but does not send them. */
    public HealthMonitor(Callable<List<Check>> observer, Consumer<List<Check>> publisher, Predicate<Check> isStandby) {
        this.isStandby = isStandby;
        this.observer = observer;
        this.publisher = publisher;
    }

    /** An observer that throws leaves the time of the last evaluation unchanged, which raises an alert. */
    public Daemon start(Duration delay) {
        AtomicBoolean hasWaited = new AtomicBoolean();
        return Daemon.startOnPlatformThread(
                "health",
                Set.of(IOException.class, StateMeshException.class),
                () -> hasWaited.getAndSet(true) ? round() : delay);
    }

    Duration round() throws Exception {
        List<Check> observed = observer.call();
        List<Check> confirmed = observed.stream()
                .map(check -> check.toleratedIf(!failed.contains(check.title())))
                .toList();
        Set<String> failing =
                observed.stream().filter(Check::fails).map(Check::title).collect(Collectors.toSet());
        earlyRounds = failed.containsAll(failing) ? Math.max(0, earlyRounds - 1) : EARLY_ROUNDS;
        if (!failing.equals(failed)) {
            LOG.log(Level.INFO, "event=health-changed failing=\"{0}\"", String.join(", ", failing));
        }
        failed = failing;
        export(confirmed);
        evaluatedAt = Instant.now().getEpochSecond();
        try {
            publisher.accept(confirmed);
        } catch (StateMeshException e) {
            LOG.log(Level.WARNING, "event=health-not-published reason=\"{0}\"", e.sentence());
        }
        return earlyRounds > 0 && !failing.isEmpty() ? RECHECK : INTERVAL;
    }

    private synchronized void export(List<Check> latest) {
        checks = latest;
        if (gauge != null) {
            // Overwriting a row would remove it for a moment, so each row reads its current value.
            Map<Tags, Integer> next = latest.stream()
                    .collect(Collectors.toMap(
                            this::tags, check -> check.verdict().value(), Math::max));
            values = next;
            gauge.register(next.keySet().stream()
                    .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, 0)))
                    .toList());
        }
    }

    private Tags tags(Check check) {
        return Tags.of(
                "check", check.name(), "subject", check.subject(), "standby", isStandby.test(check) ? "true" : "");
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        gauge = MultiGauge.builder("statemesh.health.check")
                .description("0 if the check passes, 1 for a warning, 2 if it fails")
                .register(registry);
        Gauge.builder("statemesh.health.evaluated.timestamp.seconds", () -> evaluatedAt)
                .description("The time of the last evaluation")
                .register(registry);
        export(checks);
    }
}
