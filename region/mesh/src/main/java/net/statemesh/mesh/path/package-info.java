// SPDX-License-Identifier: Apache-2.0
/**
 * Decides how packets reach each peer. The package is pure: it has no clock, I/O or threads.
 *
 * <p>Start with {@link net.statemesh.mesh.path.Topology}, which derives the interfaces from the membership, and
 * {@link net.statemesh.mesh.path.PathTable}, which probes the peers through each interface and selects one.
 */
@NullMarked
package net.statemesh.mesh.path;

import org.jspecify.annotations.NullMarked;
