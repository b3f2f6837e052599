// SPDX-License-Identifier: Apache-2.0
/** Measures how quickly a running zone starts workloads, and how it recovers when a node is powered off. */
@NullMarked
package net.statemesh.bench.failover;

import org.jspecify.annotations.NullMarked;
