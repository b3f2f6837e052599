// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.node.probe.Prober.Answer;

/**
 * The immutable state of one probe of one container. Callers supply the time and the results.
 *
 * @param outcome the verdict after applying the probe's thresholds
 * @param streak the number of consecutive equal results
 * @param lastAnswer the last result; meaningless while {@code streak} is 0
 * @param everSucceeded whether the outcome was ever a success
 * @param nextAt when the probe is due again
 * @param evidence a description of the last result; empty before the first
 */
public record ProbeState(
        Outcome outcome, int streak, boolean lastAnswer, boolean everSucceeded, Instant nextAt, String evidence) {
    private static final int DEFAULT_PERIOD_SECONDS = 10;
    private static final int DEFAULT_FAILURE_THRESHOLD = 3;
    /** Until a container is first ready, its readiness interval grows from this value up to the probe's period. */
    private static final Duration WARM_UP = Duration.ofMillis(100);

    /** At this rate, detection lags by about 5% of the startup time. */
    private static final double GROWTH = 1.05;
    /** Exec probes slow down faster, because they take CPU from the starting process. */
    private static final double GROWTH_FOR_COMMANDS = 2;

    public enum Outcome {
        UNKNOWN,
        SUCCESS,
        FAILURE
    }

    /** Returns the state before the first result. */
    public static ProbeState initial(ProbeKind kind, Probe probe, Instant containerStartedAt) {
        Outcome outcome = switch (kind) {
            case STARTUP -> Outcome.UNKNOWN;
            case LIVENESS -> Outcome.SUCCESS;
            case READINESS -> Outcome.FAILURE;
        };
        return new ProbeState(
                outcome,
                0,
                false,
                false,
                containerStartedAt.plusSeconds(orDefault(probe.getInitialDelaySeconds(), 0)),
                "");
    }

    /** Returns the state of a probe that had succeeded before the agent restarted. */
    public static ProbeState adopted(Probe probe, Instant now) {
        return new ProbeState(Outcome.SUCCESS, 1, true, true, now, "");
    }

    public ProbeState answered(ProbeKind kind, Probe probe, boolean success, Instant now) {
        return answered(kind, probe, new Answer(success, ""), now);
    }

    public ProbeState answered(ProbeKind kind, Probe probe, Answer answer, Instant now) {
        boolean success = answer.success();
        int newStreak = streak > 0 && lastAnswer == success ? streak + 1 : 1;
        int threshold = success
                ? orDefault(probe.getSuccessThreshold(), 1)
                : orDefault(probe.getFailureThreshold(), DEFAULT_FAILURE_THRESHOLD);
        Outcome newOutcome = newStreak < threshold ? outcome : success ? Outcome.SUCCESS : Outcome.FAILURE;
        boolean succeeded = everSucceeded || (success && newOutcome == Outcome.SUCCESS);
        boolean warmingUp = kind == ProbeKind.READINESS && !succeeded;
        return new ProbeState(
                newOutcome,
                newStreak,
                success,
                succeeded,
                now.plus(warmingUp ? warmUp(probe, newStreak) : period(probe)),
                answer.evidence());
    }

    /** Thins out the Events of the frequent warm-up probes, because a pod's Events are rate-limited. */
    public boolean isWorthAnEvent(ProbeKind kind, Probe probe) {
        return kind != ProbeKind.READINESS
                || everSucceeded
                || Integer.bitCount(streak) == 1
                || warmUp(probe, streak).equals(period(probe));
    }

    private static Duration warmUp(Probe probe, int streak) {
        double growth = probe.getExec() == null ? GROWTH : GROWTH_FOR_COMMANDS;
        double millis = WARM_UP.toMillis() * Math.pow(growth, streak - 1);
        return Duration.ofMillis(Math.min(period(probe).toMillis(), Math.round(millis)));
    }

    private static Duration period(Probe probe) {
        return Duration.ofSeconds(Math.max(1, orDefault(probe.getPeriodSeconds(), DEFAULT_PERIOD_SECONDS)));
    }

    private static int orDefault(Integer value, int fallback) {
        return value == null || value < 0 ? fallback : value;
    }
}
