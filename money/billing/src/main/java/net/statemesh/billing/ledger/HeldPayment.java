// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

/**
 * The held part of what a project has paid to a node for one period.
 *
 * @param operator the wallet that has earned it
 * @param project the project's UID
 * @param payer the wallet that has paid it
 * @param period the start of the period of the usage
 * @param booked the end of the period in which it was charged
 */
public record HeldPayment(
        String operator,
        String nodeKey,
        String node,
        String project,
        String payer,
        boolean fromCredit,
        long period,
        long booked,
        long due,
        long micros) {
    public HeldPayment withMicros(long amount) {
        return new HeldPayment(operator, nodeKey, node, project, payer, fromCredit, period, booked, due, amount);
    }

    /** A granted credit returns as one, so that it cannot be withdrawn. */
    public Account returnsTo() {
        return fromCredit ? Account.Kind.CREDIT.of(payer, project) : Account.Kind.AVAILABLE.of(payer);
    }
}
