// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.Arrays;

/**
 * The vector clocks of an epoch: for each event, the last event of each validator that it observes ("highest before").
 *
 * <p>An entry is an event number, {@link Dag#NONE}, or {@link #CHEATER} if the event observes a fork of the validator.
 * One entry per validator suffices: without an observed fork, the validator's events form one chain, which its last
 * event identifies, and after one, none of them count. Event numbers grow along a chain, so clocks merge by taking the
 * maximum, except for known forkers. {@link #CHEATER} is the largest value, so it survives every merge.
 *
 * <p>Each accepted event's clock must be appended once, in DAG order. Not thread-safe.
 */
final class Ancestry {
    static final int CHEATER = Integer.MAX_VALUE;

    private final Dag dag;
    private final VectorRows rows;
    private final int validators;

    Ancestry(Dag dag, int validators) {
        this.dag = dag;
        this.validators = validators;
        this.rows = new VectorRows(validators);
    }

    /** Computes the clock that the event would have, with its own number in its creator's entry. */
    void clockOf(NewEvent event, int[] clock) {
        Arrays.fill(clock, Dag.NONE);
        for (int parent : event.parents()) {
            maximum(clock, rows.chunk(parent), rows.start(parent));
        }
        IntList forkers = dag.forkers();
        for (int i = 0; i < forkers.size(); i++) {
            int forker = forkers.get(i);
            if (forker != event.creator() && clock[forker] != CHEATER) {
                clock[forker] = mergeBranches(event.parents(), forker);
            }
        }
        if (clock[event.creator()] != CHEATER) {
            clock[event.creator()] = observesOwnFork(event) ? CHEATER : dag.size() + 1;
        }
    }

    private static void maximum(int[] clock, int[] chunk, int start) {
        for (int v = 0; v < clock.length; v++) {
            clock[v] = Math.max(clock[v], chunk[start + v]);
        }
    }

    private int mergeBranches(int[] parents, int forker) {
        int merged = Dag.NONE;
        for (int parent : parents) {
            int last = rows.get(parent, forker);
            if (last == Dag.NONE || (merged != Dag.NONE && dag.onChain(last, merged))) {
                continue;
            }
            if (merged != Dag.NONE && !dag.onChain(merged, last)) {
                return CHEATER;
            }
            merged = last;
        }
        return merged;
    }

    private boolean observesOwnFork(NewEvent event) {
        if (!dag.isForker(event.creator()) && !dag.forks(event.creator(), event.selfParent())) {
            return false;
        }
        for (int parent : event.parents()) {
            int last = rows.get(parent, event.creator());
            if (last != Dag.NONE && (event.selfParent() == Dag.NONE || !dag.onChain(last, event.selfParent()))) {
                return true;
            }
        }
        return false;
    }

    void append(int[] clock) {
        rows.append(clock);
    }

    int last(int event, int validator) {
        return rows.get(event, validator);
    }

    /** Returns whether the later event observes the earlier one and no fork of its creator. */
    boolean observes(int later, int earlier) {
        return isInChain(earlier, rows.get(later, dag.creator(earlier)));
    }

    /** Returns whether the event is on the chain that ends at {@code last}, a clock entry for its creator. */
    boolean isInChain(int event, int last) {
        return last != CHEATER && last >= event && (!dag.isForker(dag.creator(event)) || dag.onChain(event, last));
    }

    void copy(int event, int[] clock) {
        System.arraycopy(rows.chunk(event), rows.start(event), clock, 0, validators);
    }
}
