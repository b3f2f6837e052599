// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.concurrent.atomic.AtomicLong;

/** A thread-safe quota that all connections share, so that their total use is bounded. */
final class Budget {
    final long most;
    private final AtomicLong taken = new AtomicLong();

    Budget(long most) {
        this.most = most;
    }

    /** Reserves the amount, or returns false if too little is left. */
    boolean take(long amount) {
        if (taken.addAndGet(amount) <= most) {
            return true;
        }
        taken.addAndGet(-amount);
        return false;
    }

    void give(long amount) {
        taken.addAndGet(-amount);
    }

    long taken() {
        return taken.get();
    }
}
