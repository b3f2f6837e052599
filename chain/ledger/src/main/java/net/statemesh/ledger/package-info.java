// SPDX-License-Identifier: Apache-2.0
/**
 * Executes blocks and stores them with their receipts and state history, which supports queries of earlier states, pruning and
 * rollback. It uses no clocks or threads, and all I/O goes through {@link net.statemesh.ledger.store.KeyValueStore}. Start with
 * {@link net.statemesh.ledger.Ledger}.
 */
@NullMarked
package net.statemesh.ledger;

import org.jspecify.annotations.NullMarked;
