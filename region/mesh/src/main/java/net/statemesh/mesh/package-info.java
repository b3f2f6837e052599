// SPDX-License-Identifier: Apache-2.0
/**
 * Connects the machines of a zone with WireGuard. The module does not depend on Kubernetes, and no workload's packet
 * passes through it.
 *
 * <p>Start with {@link net.statemesh.mesh.Mesh}. The package {@code membership} defines the members,
 * {@code distribution} delivers that to each machine, {@code path} selects the path to each peer, and {@code linux}
 * configures the result.
 */
@NullMarked
package net.statemesh.mesh;

import org.jspecify.annotations.NullMarked;
