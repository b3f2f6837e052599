// SPDX-License-Identifier: Apache-2.0
/** Blocks, transactions and receipts, and their storage. */
@NullMarked
package net.statemesh.ledger.block;

import org.jspecify.annotations.NullMarked;
