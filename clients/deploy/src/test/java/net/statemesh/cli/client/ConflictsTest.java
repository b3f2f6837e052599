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
        assertThat(Conflicts.retryWhile(() -> true, failing(4, ClientErrors.CONFLICT), pauses::add))
                .isEqualTo("written");
        assertThat(pauses).hasSize(4).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void attemptsAndPausesAreBounded() {
        assertThatThrownBy(() -> Conflicts.retryWhile(() -> true, failing(1000, ClientErrors.CONFLICT), pauses::add))
                .isInstanceOf(StateMeshException.class);
        assertThat(attempts).isEqualTo(Conflicts.MAX_ATTEMPTS);
        assertThat(pauses).allMatch(pause -> pause.compareTo(Conflicts.MAX_PAUSE) <= 0);
    }

    @Test
    void otherErrorsAndHopelessConflictsAreNotRetried() {
        assertThatThrownBy(() -> Conflicts.retry(failing(9, ClientErrors.FORBIDDEN)))
                .isInstanceOf(StateMeshException.class);
        assertThatThrownBy(() -> Conflicts.retryWhile(() -> false, failing(9, ClientErrors.CONFLICT), pauses::add))
                .isInstanceOf(StateMeshException.class);
        assertThat(attempts).isEqualTo(2);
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
