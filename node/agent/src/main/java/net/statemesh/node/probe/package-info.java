// SPDX-License-Identifier: Apache-2.0
/** Startup, liveness and readiness probes: their state, and the checks that they run. */
@NullMarked
package net.statemesh.node.probe;

import org.jspecify.annotations.NullMarked;
