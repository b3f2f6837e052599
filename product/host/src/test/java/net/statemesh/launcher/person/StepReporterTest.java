// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class StepReporterTest {
    private static final Duration LONG = Duration.ofDays(1);

    private final List<String> lines = new ArrayList<>();
    private final Queue<String> obstacles = new ArrayDeque<>(List.of("no route", "no route", "not ready"));

    @Test
    void withoutAnIntervalEachChangeIsReportedOnce() throws InterruptedException {
        assertThat(await(Duration.ZERO, LONG)).isEmpty();
        assertThat(lines).containsExactly("mesh   no route", "mesh   not ready");
    }

    @Test
    void aStepThatIsShorterThanTheIntervalIsNotReported() throws InterruptedException {
        assertThat(await(LONG, LONG)).isEmpty();
        assertThat(lines).isEmpty();
    }

    @Test
    void aTimeoutReturnsWhatIsMissing() throws InterruptedException {
        assertThat(await(Duration.ZERO, Duration.ZERO)).contains("no route");
    }

    private Optional<String> await(Duration reportInterval, Duration timeout) throws InterruptedException {
        return new StepReporter(lines::add, lines::add, 6, Duration.ZERO, reportInterval)
                .await("mesh", timeout, () -> Optional.ofNullable(obstacles.poll()));
    }
}
