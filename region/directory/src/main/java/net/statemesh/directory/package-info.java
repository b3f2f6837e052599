// SPDX-License-Identifier: Apache-2.0
/**
 * The global view of regions and zones. {@link net.statemesh.directory.Directory} combines the chain's registry with
 * the signed reports of the zones, and {@link net.statemesh.directory.Registration} adds a zone with an address range
 * of its own. There is no central server.
 */
@NullMarked
package net.statemesh.directory;

import org.jspecify.annotations.NullMarked;
