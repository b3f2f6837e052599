// SPDX-License-Identifier: Apache-2.0
/**
 * Runs real Ethereum clients, such as Foundry, Hardhat, web3j and JavaScript libraries, against a chain node and against
 * anvil. Start with {@code Chains}, which provides both.
 */
@NullMarked
package net.statemesh.chain.clients;

import org.jspecify.annotations.NullMarked;
