// SPDX-License-Identifier: Apache-2.0
/** Accounts and their storage at any block, with their Merkle tries. */
@NullMarked
package net.statemesh.ledger.state;

import org.jspecify.annotations.NullMarked;
