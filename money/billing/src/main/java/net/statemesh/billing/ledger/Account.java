// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

/**
 * An account of the ledger.
 *
 * @param wallet a lower-case address, or empty
 * @param project the UID of a project, or empty
 */
public record Account(Kind kind, String wallet, String project) {
    /** Passes money from many payers to many operators. It is empty after each posting. */
    public static final Account CLEARING = new Account(Kind.CLEARING, "", "");

    /** The names are stored. */
    public enum Kind {
        /** The source of a wallet's deposits, so its balance is negative. */
        DEPOSITS,
        AVAILABLE,
        /** Reserved for the usage of one project that is not charged yet. */
        HELD,
        /** Money of the zone's wallet that one project may spend but cannot withdraw. */
        CREDIT,
        WITHDRAWN,
        EARNED,
        CLEARING,
        /** What a wallet has requested from a second-version pot. It still pays for usage until the pot has paid it out. */
        WITHDRAWING,
        /** What the zone could not charge before the wallet withdrew it. The balance is negative, and the next deposits repay it. */
        OWED;

        public Account of(String wallet) {
            return of(wallet, "");
        }

        public Account of(String wallet, String project) {
            return new Account(this, wallet, project);
        }
    }

    static Account parse(String code) {
        String[] parts = code.split(":", -1);
        return new Account(Kind.valueOf(parts[0]), parts[1], parts[2]);
    }

    String code() {
        return kind + ":" + wallet + ":" + project;
    }
}
