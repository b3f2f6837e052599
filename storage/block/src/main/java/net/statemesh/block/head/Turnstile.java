// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Lets work on blocks begin when all earlier work on any of them has ended; reads do not wait for each other. */
final class Turnstile {
    private final Set<Turn> turns = new LinkedHashSet<>();
    private final List<Turn> waiting = new ArrayList<>();

    private static final class Turn {
        final long first;
        final long end;
        final boolean changes;
        final Consumer<Runnable> work;

        /** Earlier turns that it waits for. */
        int ahead;

        Turn(long first, long end, boolean changes, Consumer<Runnable> work) {
            this.first = first;
            this.end = end;
            this.changes = changes;
            this.work = work;
        }

        boolean excludes(Turn other) {
            return (changes || other.changes) && first < other.end && other.first < end;
        }
    }

    /** @param work is given what it has to run when it has ended */
    void enter(long firstBlock, long count, boolean changes, Consumer<Runnable> work) {
        Turn turn = new Turn(firstBlock, firstBlock + count, changes, work);
        for (Turn earlier : turns) {
            turn.ahead += earlier.excludes(turn) ? 1 : 0;
        }
        turns.add(turn);
        if (turn.ahead == 0) {
            begin(turn);
        } else {
            waiting.add(turn);
        }
    }

    private void begin(Turn turn) {
        turn.work.accept(() -> leave(turn));
    }

    private void leave(Turn ended) {
        turns.remove(ended);
        List<Turn> due = new ArrayList<>();
        for (Turn turn : waiting) {
            if (turn.excludes(ended) && --turn.ahead == 0) {
                due.add(turn);
            }
        }
        waiting.removeIf(turn -> turn.ahead == 0);
        due.forEach(this::begin);
    }
}
