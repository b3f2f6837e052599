// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import net.statemesh.evm.type.Address;

/** A wallet's lifetime totals. Only the spent total may fall, for example after a refund. */
public record WalletTotals(Address wallet, long spentMicros, long earnedMicros, long withdrawnMicros) {}
