// SPDX-License-Identifier: Apache-2.0
/** Watches a zone's settlement for one wallet, without trusting the zone. Start with {@code SettlementWatch}. */
@NullMarked
package net.statemesh.payments.watch;

import org.jspecify.annotations.NullMarked;
