// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import net.statemesh.evm.type.Address;

/** A wallet's lifetime totals. Settlement stops if the earned or withdrawn total falls. */
public record WalletTotals(Address wallet, long spentMicros, long earnedMicros, long withdrawnMicros) {}
