// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

/** Something that the holder of a watched wallet should know. */
public record Alert(Alert.Reason reason, String text) {
    /** The names appear in logs and webhook calls. */
    public enum Reason {
        /** The zone or the chain does not respond. */
        UNREACHABLE,
        LEAVES_WITHHELD,
        FALSE_ROOT,
        /** A root charges the wallet for usage that the watcher may not read. */
        UNVERIFIED_CHARGE,
        /** The zone has taken more from the wallet than its newest root states. */
        OVERCHARGED,
        ROOTS_REVOKED,
        ARBITER_ANNOUNCED,
        DISPUTE_FAILED,
        EARNINGS_REDUCED,
        EARNINGS_OVERDUE,
        /** A node has worked for more than its owner was credited. */
        NOT_CREDITED
    }
}
