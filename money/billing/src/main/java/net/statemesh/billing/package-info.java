// SPDX-License-Identifier: Apache-2.0
/**
 * Billing turns usage records into charges in a double-entry ledger, and pauses projects that cannot pay. Start with
 * {@code BillingService}, and with the schema in {@code ledger/1.sql}.
 */
@NullMarked
package net.statemesh.billing;

import org.jspecify.annotations.NullMarked;
