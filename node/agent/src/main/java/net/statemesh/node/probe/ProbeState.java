// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.node.probe.Prober.Answer;

/**
 * What one probe of one container has found so far. Pure: the time and the answers are handed in.
 *
 * @param outcome the verdict by the thresholds of the probe
 * @param streak how many answers in a row were like the last one
 * @param lastAnswer the last answer; meaningless while {@code streak} is 0
 * @param everSucceeded whether the outcome was ever a success
 * @param nextAt when to ask again
 * @param evidence what the last answer was, in words; empty while there is none
 */
public record ProbeState(
        Outcome outcome, int streak, boolean lastAnswer, boolean everSucceeded, Instant nextAt, String evidence) {
    private static final int DEFAULT_PERIOD_SECONDS = 10;
    private static final int DEFAULT_FAILURE_THRESHOLD = 3;
    /** Until a container was ready once, readiness is asked at growing intervals from this one up to its period. */
    private static final Duration WARM_UP = Duration.ofMillis(100);

    /** So a container is found ready a twentieth later than it was, at most. */
    private static final double GROWTH = 1.05;
    /** A command takes the processor from the program that is starting. */
    private static final double GROWTH_FOR_COMMANDS = 2;

    /** Verdict of a probe. */
    public enum Outcome {
        UNKNOWN,
        SUCCESS,
        FAILURE
    }

    /** State of a probe that has not been asked yet. */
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

    /** State of a probe whose last verdict before the agent's restart was a success. */
    public static ProbeState adopted(Probe probe, Instant now) {
        return new ProbeState(Outcome.SUCCESS, 1, true, true, now, "");
    }

    public ProbeState answered(ProbeKind kind, Probe probe, boolean success, Instant now) {
        return answered(kind, probe, new Answer(success, ""), now);
    }

    /** The state after one more answer at {@code now}. */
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

    /** Of the many questions to a container that is starting, few are worth an event: a pod may have only so many. */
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
