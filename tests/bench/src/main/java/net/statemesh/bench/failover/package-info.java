// SPDX-License-Identifier: Apache-2.0
/** Measures failed requests and the time to recovery when a node is powered off. */
@NullMarked
package net.statemesh.bench.failover;

import org.jspecify.annotations.NullMarked;
