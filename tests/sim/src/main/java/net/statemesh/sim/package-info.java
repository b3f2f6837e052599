// SPDX-License-Identifier: Apache-2.0
/**
 * The entry point of {@code ./build sim}, which runs a simulator over a range of seeds. Start with {@code Main}, which
 * lists the simulations.
 */
@NullMarked
package net.statemesh.sim;

import org.jspecify.annotations.NullMarked;
