// SPDX-License-Identifier: Apache-2.0
/**
 * A load generator for tests and benchmarks. Start with {@code SteadyRequests}, which sends requests at a constant rate
 * and records the outcome of each.
 */
@NullMarked
package net.statemesh.load;

import org.jspecify.annotations.NullMarked;
