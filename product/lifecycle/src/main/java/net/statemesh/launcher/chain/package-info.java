// SPDX-License-Identifier: Apache-2.0
/** Joins a shared network: {@code ChainJoin} as a validator or full node, and {@code NetworkOption} as a zone. */
@NullMarked
package net.statemesh.launcher.chain;

import org.jspecify.annotations.NullMarked;
