// SPDX-License-Identifier: Apache-2.0
/** Deploys and calls ordinary contracts on any EVM chain, using only standard JSON-RPC methods. */
@NullMarked
package net.statemesh.payments.evm;

import org.jspecify.annotations.NullMarked;
