// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import net.statemesh.block.copy.Answer.Plain;

/**
 * Tracks the primary that a replica serves and its lease ("promise"). It is thread-safe, so that pings need not wait
 * for a busy disk.
 */
final class Fence {
    private static final long UNKNOWN = -1;

    private long epoch;
    private long session;
    private boolean isServing;
    private String writer = "";
    private long promisedEpoch = UNKNOWN;
    private long promisedUntilMillis;

    /** Assumes that the previous process granted a lease just before it exited. */
    Fence(long processStartMillis) {
        promisedUntilMillis = processStartMillis + Copy.PROMISE_MILLIS;
    }

    /** Fences the previous session immediately. Returns {@code DONE} once no earlier epoch holds a lease. */
    synchronized Plain open(Call call, String newWriter, long nowMillis) {
        if (call.epoch() == epoch && call.session() < session) {
            return Plain.WAIT;
        }
        epoch = call.epoch();
        session = call.session();
        isServing = promisedEpoch == epoch || nowMillis >= promisedUntilMillis;
        if (isServing) {
            writer = newWriter;
        }
        return isServing ? Plain.DONE : Plain.WAIT;
    }

    synchronized boolean serves(Call call) {
        return isServing && call.epoch() == epoch && call.session() == session;
    }

    /** Returns whether a newer epoch has fenced the caller. */
    synchronized boolean hasSealed(Call call) {
        return call.epoch() < epoch;
    }

    synchronized Answer promise(Call call, long sentAtMillis, long nowMillis) {
        if (!serves(call)) {
            return hasSealed(call) ? Plain.FENCED : Plain.WAIT;
        }
        promisedEpoch = epoch;
        promisedUntilMillis = nowMillis + Copy.PROMISE_MILLIS;
        return new Answer.Promised(sentAtMillis);
    }

    synchronized Answer release(Call call, long nowMillis) {
        if (call.epoch() == promisedEpoch) {
            promisedUntilMillis = nowMillis;
        }
        return Plain.DONE;
    }

    synchronized Answer holder(long nowMillis) {
        return new Answer.Holder(nowMillis < promisedUntilMillis ? writer : "");
    }

    synchronized void endSession() {
        isServing = false;
    }
}
