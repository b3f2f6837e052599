// SPDX-License-Identifier: Apache-2.0
/**
 * Accounts and their storage at any block, with their Merkle tries.
 *
 * <p>Accounts and slots are stored flat, so execution never walks the trie. Only the newest trie is stored, and each
 * block keeps the previous values of the keys that it changed. Pruning therefore has no garbage to find, but a proof
 * for an older block must revert the later changes in memory.
 */
@NullMarked
package net.statemesh.ledger.state;

import org.jspecify.annotations.NullMarked;
