// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of failure detection in a zone whose nodes, links, clocks and master fail. Start with
 * {@code World}. {@code Scenarios} lists the fault patterns, and {@code Checker} holds the invariants.
 */
@NullMarked
package net.statemesh.health.simulator;

import org.jspecify.annotations.NullMarked;
