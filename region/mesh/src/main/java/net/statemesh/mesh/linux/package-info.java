// SPDX-License-Identifier: Apache-2.0
/**
 * Configures WireGuard, routes and packet filters with {@code wg}, {@code ip} and {@code nft}.
 *
 * <p>Start with {@link net.statemesh.mesh.linux.Interfaces}. Everything here outlives the process, and a new process
 * adopts it.
 */
@NullMarked
package net.statemesh.mesh.linux;

import org.jspecify.annotations.NullMarked;
