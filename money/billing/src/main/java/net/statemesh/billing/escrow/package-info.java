// SPDX-License-Identifier: Apache-2.0
/** Keeps the ledger and the zone's escrow on the chain in sync. {@code Accounting} drives it. */
@NullMarked
package net.statemesh.billing.escrow;

import org.jspecify.annotations.NullMarked;
