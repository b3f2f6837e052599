// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;

class ConflictsTest {
    private final List<Duration> pauses = new ArrayList<>();
    private int attempts;

    @Test
    void pausesGrowUntilTheWriteSucceeds() {
        assertThat(Conflicts.retryWhile(() -> true, failing(4, ClientErrors.CONFLICT), this::skipPause))
                .isEqualTo("written");
        assertThat(pauses).hasSize(4).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void attemptsAndPausesAreBounded() {
        assertThatThrownBy(
                        () -> Conflicts.retryWhile(() -> true, failing(1000, ClientErrors.CONFLICT), this::skipPause))
                .isInstanceOf(StateMeshException.class);
        assertThat(attempts).isEqualTo(Conflicts.MAX_ATTEMPTS);
        assertThat(pauses).allMatch(pause -> pause.compareTo(Conflicts.BACKOFF.longest()) <= 0);
    }

    @Test
    void otherErrorsAndHopelessConflictsAreNotRetried() {
        assertThatThrownBy(() -> Conflicts.retry(failing(9, ClientErrors.FORBIDDEN)))
                .isInstanceOf(StateMeshException.class);
        assertThatThrownBy(() -> Conflicts.retryWhile(() -> false, failing(9, ClientErrors.CONFLICT), this::skipPause))
                .isInstanceOf(StateMeshException.class);
        assertThat(attempts).isEqualTo(2);
    }

    private Duration skipPause(int conflicts) {
        pauses.add(Conflicts.pause(conflicts));
        return Duration.ZERO;
    }

    private Supplier<String> failing(int times, ErrorCode code) {
        return () -> {
            if (++attempts <= times) {
                throw new StateMeshException(code, "Refused.", List.of(), List.of());
            }
            return "written";
        };
    }
}
