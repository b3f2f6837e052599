// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RuntimeWatchTest {
    /** A container's end may stand in the runtime's books seconds after the event that told about it. */
    @Test
    void whatTheBooksShowLateIsSeenAfterAboutTwiceThatTime() {
        Duration sinceRing = Duration.ZERO;
        for (int look = 1; sinceRing.compareTo(Duration.ofSeconds(5)) < 0; look++) {
            Duration next = RuntimeWatch.RELIST_BACKOFF.after(look);
            assertThat(next).isLessThanOrEqualTo(sinceRing.plus(Duration.ofMillis(50)));
            sinceRing = sinceRing.plus(next);
        }
        assertThat(RuntimeWatch.RELIST_BACKOFF.after(1_000)).isEqualTo(Duration.ofSeconds(10));
    }
}
