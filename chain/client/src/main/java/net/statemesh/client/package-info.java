// SPDX-License-Identifier: Apache-2.0
/**
 * The client library for the chain: key files, amounts, JSON-RPC calls, transactions, and queries of the Time Tower
 * registry. Start with {@code ChainClient}.
 */
@NullMarked
package net.statemesh.client;

import org.jspecify.annotations.NullMarked;
