// SPDX-License-Identifier: Apache-2.0
/** Measures the throughput, latency and crash recovery of validators and Time Towers. */
@NullMarked
package net.statemesh.bench.chain;

import org.jspecify.annotations.NullMarked;
