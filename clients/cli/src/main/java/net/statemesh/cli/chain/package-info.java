// SPDX-License-Identifier: Apache-2.0
/**
 * The commands that inspect the chain and its Time Towers and send transactions, through a chain node's JSON-RPC API. Start
 * with {@code ChainCommands}.
 */
@NullMarked
package net.statemesh.cli.chain;

import org.jspecify.annotations.NullMarked;
