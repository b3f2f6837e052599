// SPDX-License-Identifier: Apache-2.0
/**
 * The framework of all deterministic simulations. One seed determines everything that happens.
 *
 * <p>Start with {@code Agenda}, which holds the virtual time and runs all events on one thread. {@code Network} delivers
 * messages with the faults that {@code Weather} describes, and {@code Randomness} gives each part its own random stream.
 * The simulated machines run the product's code with a {@code LocalClock}. {@code ./build sim} runs implementations of
 * {@code Simulation}.
 *
 * <p>A seed must replay in another process. Nothing may therefore depend on the iteration order of {@code Set.of},
 * {@code Map.of}, or a {@code HashMap} whose keys lack their own {@code hashCode}. {@code Agenda.fingerprint} tells
 * whether two runs were identical.
 */
@NullMarked
package net.statemesh.simulator;

import org.jspecify.annotations.NullMarked;
