// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.Arrays;

/**
 * The events of one epoch, stored in parallel arrays. Events are numbered from 1 in order of arrival, so parents have
 * lower numbers than children. The class validates nothing and is not thread-safe.
 *
 * <p>An honest creator's events form one chain of self-parents. A fork opens a <em>branch</em>: a chain that continues
 * from an event of an older branch, its origin, or has no origin. A <em>forker</em> is a creator with several branches.
 */
final class Dag {
    static final int NONE = 0;

    /** Keeps every array index of an epoch within an int. */
    static final int MAX_EVENTS = 1 << 22;

    private static final int FIRST_CAPACITY = 64;

    private final EventTable table = new EventTable();
    private int[] creator = new int[FIRST_CAPACITY];
    private int[] seq = new int[FIRST_CAPACITY];
    private int[] lamport = new int[FIRST_CAPACITY];
    private int[] frame = new int[FIRST_CAPACITY];
    private int[] parentsEnd = new int[FIRST_CAPACITY];
    private final IntList parents = new IntList();

    private int[] branch = new int[FIRST_CAPACITY];
    private final IntList branchTip = new IntList();
    private final IntList branchOrigin = new IntList();
    private final int[] branchesOf;
    private final IntList forkers = new IntList();

    Dag(int validators) {
        this.branchesOf = new int[validators];
    }

    /** Adds a validated event and returns its number. */
    int add(EventId id, NewEvent added, int eventFrame) {
        int event = table.add(id);
        if (event == creator.length) {
            grow();
        }
        creator[event] = added.creator();
        seq[event] = added.seq();
        lamport[event] = added.lamport();
        frame[event] = eventFrame;
        for (int parent : added.parents()) {
            parents.add(parent);
        }
        parentsEnd[event] = parents.size();
        join(event, added.selfParent());
        return event;
    }

    /** Returns whether a new event with this creator and self-parent would be a fork. */
    boolean forks(int eventCreator, int selfParent) {
        return branchesOf[eventCreator] > 0 && !isTip(selfParent);
    }

    private boolean isTip(int event) {
        return event != NONE && branchTip.get(branch[event]) == event;
    }

    private void join(int event, int selfParent) {
        if (isTip(selfParent)) {
            branch[event] = branch[selfParent];
            branchTip.set(branch[event], event);
            return;
        }
        branch[event] = branchTip.size();
        branchTip.add(event);
        branchOrigin.add(selfParent);
        branchesOf[creator[event]]++;
        if (branchesOf[creator[event]] == 2) {
            forkers.add(creator[event]);
        }
    }

    /**
     * Returns whether {@code earlier} is {@code later} or one of its self-ancestors. Both must have the same creator.
     */
    boolean onChain(int earlier, int later) {
        int end = later;
        while (end != NONE && branch[end] != branch[earlier]) {
            end = branchOrigin.get(branch[end]);
        }
        return end != NONE && earlier <= end;
    }

    IntList forkers() {
        return forkers;
    }

    boolean isForker(int validator) {
        return branchesOf[validator] > 1;
    }

    int size() {
        return table.size();
    }

    int numberOf(EventId id) {
        return table.numberOf(id);
    }

    EventId id(int event) {
        return table.id(event);
    }

    int creator(int event) {
        return creator[event];
    }

    int seq(int event) {
        return seq[event];
    }

    int lamport(int event) {
        return lamport[event];
    }

    /** Returns 0 for {@link #NONE}. */
    int frame(int event) {
        return frame[event];
    }

    int selfParent(int event) {
        return seq[event] == 1 ? NONE : parents.get(parentsEnd[event - 1]);
    }

    int parentsStart(int event) {
        return parentsEnd[event - 1];
    }

    int parentsEnd(int event) {
        return parentsEnd[event];
    }

    /** Returns the parent at an index from {@link #parentsStart} to {@link #parentsEnd}, exclusive. */
    int parentAt(int index) {
        return parents.get(index);
    }

    private void grow() {
        int capacity = creator.length + (creator.length >> 1);
        creator = Arrays.copyOf(creator, capacity);
        seq = Arrays.copyOf(seq, capacity);
        lamport = Arrays.copyOf(lamport, capacity);
        frame = Arrays.copyOf(frame, capacity);
        parentsEnd = Arrays.copyOf(parentsEnd, capacity);
        branch = Arrays.copyOf(branch, capacity);
    }
}
