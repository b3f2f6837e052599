// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps the ledger and the zone's escrow on the chain in sync. {@code Accounting} drives it.
 *
 * <p>A process that pauses just after it has renewed its lease can still send one transaction. That holds replicated,
 * cumulative totals, and its nonce expires with the successor's first transaction, so it charges nothing twice.
 */
@NullMarked
package net.statemesh.billing.escrow;

import org.jspecify.annotations.NullMarked;
