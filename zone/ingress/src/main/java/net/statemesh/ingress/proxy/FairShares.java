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
 * Keeps the turns of an event loop short while it serves several applications: each begins so many requests in a turn, and the rest wait for
 * the next. Nothing is refused, and no time is left unused; an application that is flooded waits for itself, and its neighbours do not.
 */
final class FairShares {
    static final int REQUESTS_PER_TURN = 8;

    /** So long after another one's request, an application is not alone. */
    private static final int COMPANY_SECONDS = 2;

    private static final class Share {
        private final Deque<Runnable> waiting = new ArrayDeque<>(0);
        private int begun;
    }

    private final Map<String, Share> shares = new HashMap<>();
    private final Consumer<Runnable> inNextTurn;
    private String lastOwner = "";
    private int companyUntilTick = -1;
    private boolean isTurnOpen;

    FairShares(Consumer<Runnable> inNextTurn) {
        this.inNextTurn = inNextTurn;
    }

    /** Whether the application may begin a request now; else {@link #await} follows. */
    boolean mayBegin(String owner, int tick) {
        if (!owner.equals(lastOwner)) {
            companyUntilTick = lastOwner.isEmpty() ? -1 : tick + COMPANY_SECONDS;
            lastOwner = owner;
        }
        if (tick > companyUntilTick) {
            return true;
        }
        Share share = shares.computeIfAbsent(owner, _ -> new Share());
        return share.waiting.isEmpty() && share.begun++ < REQUESTS_PER_TURN;
    }

    /** Only now is the end of the turn asked for, which costs a system call: a count may be of several turns. */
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
        shares.values().removeIf(share -> share.waiting.isEmpty());
        if (shares.isEmpty()) {
            return;
        }
        openTurn();
        for (Share share : List.copyOf(shares.values())) {
            for (share.begun = 0; share.begun < REQUESTS_PER_TURN && !share.waiting.isEmpty(); share.begun++) {
                share.waiting.remove().run();
            }
        }
    }
}
