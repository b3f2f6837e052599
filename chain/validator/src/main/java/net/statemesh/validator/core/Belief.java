// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

/**
 * Whether a node believes peers who say that they are further. A validator is silent while it catches up, and anybody can connect and say so: it
 * believes it as long as old blocks come, which takes a quorum's events, and for a short while without them.
 */
final class Belief {
    /** How long a claim counts without any old block. */
    static final long CREDIT_MILLIS = 10_000;

    /** A block that comes so late is one of the past. Longer than the silence of one third of the validators after the other, which delays blocks too. */
    private static final long OLD_MILLIS = 6 * CREDIT_MILLIS;

    /** How late the next block may be while the chain counts as going on. */
    private static final long LATE_MILLIS = 10_000;

    /** Credit comes back so much slower than it goes: who claims and takes it back in turns gets a hundredth of the time. */
    private static final long SLOWER = 100;

    /** In hundredths of a millisecond. */
    private long credit = CREDIT_MILLIS * SLOWER;

    private long lookedMillis;
    private long blockMillis;

    Belief(long blockMillis, long nowMillis) {
        this.blockMillis = blockMillis;
        lookedMillis = nowMillis;
    }

    /** To be called often, with the time of the newest block. */
    void look(boolean isClaimed, long newestMillis, long nowMillis) {
        long passedMillis = Math.clamp(nowMillis - lookedMillis, 0, CatchingUp.LOOK_MILLIS);
        lookedMillis = nowMillis;
        boolean isBorneOut = newestMillis != blockMillis && nowMillis - newestMillis >= OLD_MILLIS;
        blockMillis = newestMillis;
        credit = isBorneOut
                ? CREDIT_MILLIS * SLOWER
                : Math.clamp(credit + (isClaimed ? -SLOWER : 1) * passedMillis, 0, CREDIT_MILLIS * SLOWER);
    }

    boolean holds() {
        return credit > 0;
    }

    /** Whether the chain goes on here, whatever anybody says. */
    boolean isRefuted(long emptyBlockMillis) {
        return !holds() && lookedMillis - blockMillis < emptyBlockMillis + LATE_MILLIS;
    }
}
