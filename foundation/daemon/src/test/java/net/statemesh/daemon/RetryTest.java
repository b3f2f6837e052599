// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryTest {
    private final List<String> steps = new ArrayList<>();
    private final Retry retry = new Retry(3, this::pause, IOException.class::isInstance);
    private int attempts;

    @Test
    void returnsTheFirstResult() throws IOException {
        assertThat(retry.call(() -> failBefore(3))).isEqualTo(3);
        assertThat(steps).containsExactly("pause 1", "pause 2");
    }

    @Test
    void throwsTheLastFailureWithoutAnotherPause() {
        assertThatThrownBy(() -> retry.run(() -> failBefore(4)))
                .isInstanceOf(IOException.class)
                .hasMessage("attempt 3");
        assertThat(steps).containsExactly("pause 1", "pause 2");
    }

    @Test
    void doesNotRetryAPermanentFailure() {
        assertThatThrownBy(() -> new Retry(3, this::pause, _ -> false).call(() -> failBefore(2)))
                .hasMessage("attempt 1");
        assertThat(steps).isEmpty();
    }

    @Test
    void asksWhetherToContinueAfterThePause() {
        assertThatThrownBy(() -> retry.callWhile(() -> !steps.add("asked"), () -> failBefore(2)))
                .hasMessage("attempt 1");
        assertThat(steps).containsExactly("pause 1", "asked");
    }

    @Test
    void anInterruptEndsThePauseAndStaysSet() {
        Retry slow = new Retry(3, _ -> Duration.ofHours(1), _ -> true);

        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> slow.call(() -> failBefore(2))).hasMessage("attempt 1");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private Duration pause(int failures) {
        steps.add("pause " + failures);
        return Duration.ZERO;
    }

    private int failBefore(int attempt) throws IOException {
        if (++attempts < attempt) {
            throw new IOException("attempt " + attempts);
        }
        return attempts;
    }
}
