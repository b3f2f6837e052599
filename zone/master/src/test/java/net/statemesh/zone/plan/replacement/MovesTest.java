// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.replacement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MovesTest {
    private final Moves<Integer> moves = new Moves<>();

    private Set<Integer> next(int nodes, Duration after, Integer... stranded) {
        return moves.next(new LinkedHashSet<>(List.of(stranded)), nodes, Instant.EPOCH.plus(after));
    }

    @Test
    void fewMoveAtATimeAndKeepTheirTurnUntilTheyAreThrough() {
        assertThat(next(1, Duration.ZERO, 1, 2, 3, 4, 5)).containsExactlyInAnyOrder(1, 2);
        assertThat(next(1, Duration.ZERO, 5, 4, 3, 2)).containsExactlyInAnyOrder(2, 5);
        assertThat(next(2, Duration.ZERO, 5, 4, 3, 2, 6)).containsExactlyInAnyOrder(2, 3, 4, 5);
    }

    @Test
    void thoseThatAreStuckHoldUpNobodyForLong() {
        next(1, Duration.ZERO, 1, 2, 3, 4, 5);

        assertThat(next(1, Moves.PATIENCE.minusMillis(1), 1, 2, 3, 4, 5)).containsExactlyInAnyOrder(1, 2);
        assertThat(next(1, Moves.PATIENCE, 1, 2, 3, 4, 5)).containsExactlyInAnyOrder(1, 2, 3, 4);
    }
}
