// SPDX-License-Identifier: Apache-2.0
/** Reads the zone's state from its API server, and writes what other zones offer into it. */
@NullMarked
package net.statemesh.gateway.kube;

import org.jspecify.annotations.NullMarked;
