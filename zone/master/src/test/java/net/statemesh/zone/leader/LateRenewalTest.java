// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LateRenewalTest {
    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void aWriteSucceedsOnceTheLeaseIsRenewed() {
        assertThat(LateRenewal.outlast(() -> refusedBefore(3), Duration.ZERO)).isEqualTo(3);
    }

    @Test
    void aMasterThatHasLostTheLeaseGivesUp() {
        assertThatThrownBy(() -> LateRenewal.outlast(() -> refusedBefore(Integer.MAX_VALUE), Duration.ZERO))
                .isInstanceOf(NotLeadingException.class);
        assertThat(attempts).hasValue(LateRenewal.MAX_ATTEMPTS);
    }

    private int refusedBefore(int attempt) {
        if (attempts.incrementAndGet() < attempt) {
            throw new NotLeadingException();
        }
        return attempt;
    }
}
