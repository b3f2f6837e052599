// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.node.probe.ProbeState.Outcome;
import org.junit.jupiter.api.Test;

class ProbeStateTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Probe PROBE = new ProbeBuilder()
            .withInitialDelaySeconds(5)
            .withPeriodSeconds(10)
            .withSuccessThreshold(2)
            .withFailureThreshold(3)
            .build();

    @Test
    void firstQuestionComesAfterTheInitialDelay() {
        assertThat(ProbeState.initial(ProbeKind.LIVENESS, PROBE, START).nextAt())
                .isEqualTo(START.plusSeconds(5));
    }

    @Test
    void verdictsBeforeTheFirstAnswerAreCautious() {
        assertThat(ProbeState.initial(ProbeKind.LIVENESS, PROBE, START).outcome())
                .isEqualTo(Outcome.SUCCESS);
        assertThat(ProbeState.initial(ProbeKind.READINESS, PROBE, START).outcome())
                .isEqualTo(Outcome.FAILURE);
        assertThat(ProbeState.initial(ProbeKind.STARTUP, PROBE, START).outcome())
                .isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void onlyAsManyAnswersInARowAsTheThresholdTurnTheVerdict() {
        ProbeState state = ProbeState.initial(ProbeKind.LIVENESS, PROBE, START);
        state = answers(state, ProbeKind.LIVENESS, false, false);
        assertThat(state.outcome()).isEqualTo(Outcome.SUCCESS);
        state = answers(state, ProbeKind.LIVENESS, true, false, false);
        assertThat(state.outcome()).isEqualTo(Outcome.SUCCESS);
        state = answers(state, ProbeKind.LIVENESS, false);
        assertThat(state.outcome()).isEqualTo(Outcome.FAILURE);
        state = answers(state, ProbeKind.LIVENESS, true);
        assertThat(state.outcome()).isEqualTo(Outcome.FAILURE);
        assertThat(answers(state, ProbeKind.LIVENESS, true).outcome()).isEqualTo(Outcome.SUCCESS);
    }

    @Test
    void readinessIsAskedOftenUntilTheContainerWasReadyOnce() {
        ProbeState state = ProbeState.initial(ProbeKind.READINESS, PROBE, START);
        Instant first = state.nextAt();
        int events = 0;
        Duration wait = Duration.ZERO;
        while (state.nextAt().isBefore(first.plusSeconds(220))) {
            Instant now = state.nextAt();
            state = state.answered(ProbeKind.READINESS, PROBE, false, now);
            wait = Duration.between(now, state.nextAt());
            assertThat(wait)
                    .isBetween(
                            Duration.ofMillis(100),
                            Duration.between(first, now).dividedBy(20).plusMillis(101));
            events += state.isWorthAnEvent(ProbeKind.READINESS, PROBE) ? 1 : 0;
        }
        assertThat(wait).isEqualTo(Duration.ofSeconds(10));
        assertThat(events).isLessThanOrEqualTo(10);
    }

    @Test
    void containerThatWasReadyOnceIsAskedByThePeriodAndEachFailureIsTold() {
        ProbeState state = answers(
                ProbeState.initial(ProbeKind.READINESS, PROBE, START),
                ProbeKind.READINESS,
                true,
                true,
                false,
                false,
                false);

        assertThat(state.nextAt()).isEqualTo(START.plusSeconds(10));
        assertThat(state.isWorthAnEvent(ProbeKind.READINESS, PROBE)).isTrue();
    }

    @Test
    void commandsAreRunSeldomWhileTheContainerStarts() {
        Probe command =
                new ProbeBuilder().withNewExec().withCommand("true").endExec().build();
        ProbeState state = ProbeState.initial(ProbeKind.READINESS, command, START);
        long[] waits = new long[10];
        for (int i = 0; i < waits.length; i++) {
            state = state.answered(ProbeKind.READINESS, command, false, START);
            waits[i] = Duration.between(START, state.nextAt()).toMillis();
        }
        assertThat(waits).containsExactly(100, 200, 400, 800, 1_600, 3_200, 6_400, 10_000, 10_000, 10_000);
    }

    private static ProbeState answers(ProbeState from, ProbeKind kind, boolean... answers) {
        ProbeState state = from;
        for (boolean answer : answers) {
            state = state.answered(kind, PROBE, answer, START);
        }
        return state;
    }
}
