// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

/**
 * How far closing and settling are behind. A problem is empty if there is none.
 *
 * @param unaccountedSeconds the age of the newest usage that was accounted, or of the process if that is less
 * @param unsettledSeconds how long the settlement problem has lasted
 */
public record AccountingProgress(
        long unaccountedSeconds, String closingProblem, long unsettledSeconds, String settlementProblem) {
    /** The path at the status port of the active billing service. */
    public static final String PATH = "/progress";
}
