// SPDX-License-Identifier: Apache-2.0
/**
 * The EVM bytecode interpreter.
 *
 * <p>Words are four longs in flat arrays, so the hot path allocates nothing. Calls are frames on the machine's own
 * stack, so a depth of 1024 needs only heap memory. Code is analyzed once, and split into basic blocks wherever control
 * flow or the gas counter is observable.
 */
@NullMarked
package net.statemesh.evm.interpreter;

import org.jspecify.annotations.NullMarked;
