// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The roots of each frame and, for each root, the first event of each validator that observes it ("lowest after").
 *
 * <p>A root is registered in every frame after its self-parent's, up to its own. Roots are numbered from 1 in order of
 * arrival. A first observer is an event number or {@link #UNOBSERVED}. Events of known forkers are not recorded as
 * observers, because different events see different branches of them.
 *
 * <p>Every event added to the DAG goes to {@link #observe}, after {@link #register} if it is a root. Not thread-safe.
 */
final class Frames {
    static final int UNOBSERVED = Integer.MAX_VALUE;

    private static final int SIGN = Integer.SIZE - 1;

    private final Dag dag;
    private final int validators;
    private final VectorRows firstObservers;
    private final int[] unobserved;
    private final IntList eventOfRoot = new IntList();
    private final List<IntList> rootsOfValidator = new ArrayList<>();
    private final int[] newestRootEvent;
    private final List<IntList> rootsOfFrame = new ArrayList<>();
    private final BitSet framesOfForkers = new BitSet();

    Frames(Dag dag, int validators) {
        this.dag = dag;
        this.validators = validators;
        this.firstObservers = new VectorRows(validators);
        this.unobserved = new int[validators];
        Arrays.fill(unobserved, UNOBSERVED);
        this.newestRootEvent = new int[validators];
        for (int v = 0; v < validators; v++) {
            rootsOfValidator.add(new IntList());
        }
        eventOfRoot.add(Dag.NONE);
        rootsOfFrame.add(new IntList());
    }

    void register(int event, int selfParentFrame) {
        int root = eventOfRoot.size();
        eventOfRoot.add(event);
        firstObservers.append(unobserved);
        rootsOfValidator.get(dag.creator(event)).add(root);
        newestRootEvent[dag.creator(event)] = event;
        for (int frame = selfParentFrame + 1; frame <= dag.frame(event); frame++) {
            if (frame == rootsOfFrame.size()) {
                rootsOfFrame.add(new IntList());
            }
            rootsOfFrame.get(frame).add(root);
            if (dag.isForker(dag.creator(event))) {
                framesOfForkers.set(frame);
            }
        }
    }

    /**
     * Records a new event as its creator's first observer of the roots that it observes and its self-parent does not.
     *
     * @param before the self-parent's vector clock; all zeros without a self-parent
     */
    void observe(int event, int[] clock, int[] before) {
        int observer = dag.creator(event);
        if (dag.isForker(observer)) {
            return;
        }
        for (int v = 0; v < validators; v++) {
            if (newestRootEvent[v] > before[v] && clock[v] > before[v] && clock[v] != Ancestry.CHEATER) {
                observeRootsOf(v, before[v], clock[v], event, observer);
            }
        }
    }

    private void observeRootsOf(int validator, int after, int upTo, int event, int observer) {
        IntList roots = rootsOfValidator.get(validator);
        for (int i = lastUpTo(roots, upTo); i >= 0; i--) {
            int rootEvent = eventOfRoot.get(roots.get(i));
            if (rootEvent <= after) {
                return;
            }
            if (!dag.isForker(validator) || dag.onChain(rootEvent, upTo)) {
                firstObservers.set(roots.get(i), observer, event);
            }
        }
    }

    /** Returns the index of the last root whose event number is at most {@code upTo}, or -1. */
    private int lastUpTo(IntList roots, int upTo) {
        int low = 0;
        int high = roots.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (eventOfRoot.get(roots.get(middle)) <= upTo) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** Returns the frame's roots in order of arrival. Frame 0 has none. */
    IntList roots(int frame) {
        return rootsOfFrame.get(frame);
    }

    /** Returns whether the frame may hold two roots of one validator. */
    boolean holdsForks(int frame) {
        return framesOfForkers.get(frame);
    }

    /** Returns the highest frame that has roots. */
    int last() {
        return rootsOfFrame.size() - 1;
    }

    int eventOf(int root) {
        return eventOfRoot.get(root);
    }

    int creatorOf(int root) {
        return dag.creator(eventOfRoot.get(root));
    }

    /**
     * Sums the weights of the validators whose entry in {@code clock} is at or after their first observer of the root.
     */
    int weightThrough(int root, int[] clock, int[] weights) {
        int[] first = firstObservers.chunk(root);
        int start = firstObservers.start(root);
        int sum = 0;
        for (int v = 0; v < clock.length; v++) {
            // All ones if clock >= first. The loop has no branch, so that the JIT vectorizes it.
            int reached = ~((clock[v] - first[start + v]) >> SIGN);
            sum += weights[v] & reached;
        }
        return sum;
    }
}
