// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import net.statemesh.block.copy.Answer.Plain;

/** Which head a copy serves, and what it has promised. For any thread: a busy disk must not make a living copy look dead. */
final class Fence {
    private static final long UNKNOWN = -1;

    private long epoch;
    private long session;
    private boolean isServing;
    private String writer = "";
    private long promisedEpoch = UNKNOWN;
    private long promisedUntilMillis;

    /** The process before may have promised something in its last moment. */
    Fence(long processStartMillis) {
        promisedUntilMillis = processStartMillis + Copy.PROMISE_MILLIS;
    }

    /** Stops whoever came before, at once; {@code DONE} when the promise to them has run out, too. */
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
