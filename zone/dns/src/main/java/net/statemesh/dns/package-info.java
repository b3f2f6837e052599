// SPDX-License-Identifier: Apache-2.0
/**
 * Computes DNS responses for a zone, without I/O. Node agents use it for the names of Services and pods, following
 * version 1.1.0 of the Kubernetes DNS specification. Routers use it for the zone's public names.
 *
 * <p>Start at {@code Authority} for internal names and {@code PublicZone} for public ones. {@code Replies} builds the
 * messages.
 *
 * <p>An unknown internal name always gets NXDOMAIN, because an empty response makes musl stop before its last search
 * domain.
 */
@NullMarked
package net.statemesh.dns;

import org.jspecify.annotations.NullMarked;
