// SPDX-License-Identifier: Apache-2.0
/** Recursive length prefix (RLP), Ethereum's serialization format. */
@NullMarked
package net.statemesh.evm.rlp;

import org.jspecify.annotations.NullMarked;
