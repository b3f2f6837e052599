// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Shares an event loop fairly between applications. While several are active, each may start a limited number of requests
 * per loop iteration (a turn), and the rest wait for the next. Nothing is rejected and the loop never idles, so a
 * flooded application delays only itself.
 */
final class FairShares {
    static final int REQUESTS_PER_TURN = 8;
    /** An application with a backlog starts as many requests as all others did in the last turn, but at least these. */
    static final int MIN_REQUESTS_PER_TURN = 2;

    /** How long the limit applies after a request for a different application. */
    private static final int CONTENTION_SECONDS = 2;

    private static final class Share {
        private final Deque<Runnable> waiting = new ArrayDeque<>(0);
        private int begun;
        private int allowed = REQUESTS_PER_TURN;
    }

    private final Map<String, Share> shares = new HashMap<>();
    private final Consumer<Runnable> inNextTurn;
    private String lastOwner = "";
    private int contendedUntilTick = -1;
    private boolean isTurnOpen;

    FairShares(Consumer<Runnable> inNextTurn) {
        this.inNextTurn = inNextTurn;
    }

    /** If this returns false, the caller must call {@link #await}. */
    boolean mayBegin(String owner, int tick) {
        if (!owner.equals(lastOwner)) {
            contendedUntilTick = lastOwner.isEmpty() ? -1 : tick + CONTENTION_SECONDS;
            lastOwner = owner;
        }
        if (tick > contendedUntilTick) {
            return true;
        }
        Share share = shares.computeIfAbsent(owner, _ -> new Share());
        boolean may = share.waiting.isEmpty() && share.begun < share.allowed;
        share.begun += may ? 1 : 0;
        return may;
    }

    /**
     * Queues a request. Only this schedules the next turn, which costs a system call, so a count may span several
     * turns.
     */
    void await(String owner, Runnable begin) {
        openTurn();
        Objects.requireNonNull(shares.get(owner), "mayBegin comes first")
                .waiting
                .add(begin);
    }

    private void openTurn() {
        if (!isTurnOpen) {
            isTurnOpen = true;
            inNextTurn.accept(this::nextTurn);
        }
    }

    private void nextTurn() {
        isTurnOpen = false;
        int begunByAll = 0;
        for (Share share : shares.values()) {
            begunByAll += share.begun;
        }
        shares.values().removeIf(share -> share.waiting.isEmpty());
        if (shares.isEmpty()) {
            return;
        }
        openTurn();
        for (Share share : List.copyOf(shares.values())) {
            share.allowed = Math.clamp((long) begunByAll - share.begun, MIN_REQUESTS_PER_TURN, REQUESTS_PER_TURN);
            for (share.begun = 0; share.begun < share.allowed && !share.waiting.isEmpty(); share.begun++) {
                share.waiting.remove().run();
            }
        }
    }
}
