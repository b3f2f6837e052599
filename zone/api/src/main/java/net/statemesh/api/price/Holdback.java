// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

/**
 * Decides what becomes of one node's held earnings. This class does no I/O, and its times are epoch seconds.
 *
 * <p>A failing node loses all that is held, so neither a recovery nor leaving pays for the time before it was detected.
 *
 * @param doubted whether the node has failed its last challenge
 * @param failedUntil the end of the last period in which it was failing, or 0
 */
public record Holdback(boolean doubted, boolean absent, long failedUntil) {
    public static final Holdback NEW = new Holdback(false, false, 0);

    /** What the zone has seen of a node. */
    public enum Conduct {
        PASSING,
        /** It has failed its last challenge, but is not failing yet. */
        DOUBTED,
        FAILING,
        /** It is down, drained or paused, or has left. */
        ABSENT
    }

    /** What happens to a held amount. */
    public enum Fate {
        HELD,
        RELEASED,
        /** It returns to the customer who paid it. */
        FORFEITED
    }

    /** Call it for each conduct in a period, in order. */
    public Holdback after(long periodEnd, Conduct conduct) {
        return switch (conduct) {
            case PASSING -> new Holdback(false, false, failedUntil);
            case DOUBTED -> new Holdback(true, false, failedUntil);
            case FAILING -> new Holdback(true, false, periodEnd);
            case ABSENT -> new Holdback(doubted, true, failedUntil);
        };
    }

    /** Judges an amount by the start of the period of its usage, even if the node has claimed it later. */
    public Fate fateOf(long earnedAt, long due, long periodEnd) {
        if (earnedAt < failedUntil) {
            return Fate.FORFEITED;
        }
        if (periodEnd < due) {
            return Fate.HELD;
        }
        // A cheat could otherwise disappear after its first failed challenge, before the next ones confirm it.
        return doubted && absent ? Fate.FORFEITED : Fate.RELEASED;
    }
}
