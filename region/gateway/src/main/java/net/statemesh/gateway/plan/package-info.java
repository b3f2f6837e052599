// SPDX-License-Identifier: Apache-2.0
/**
 * Decides what may cross between zones. Pure.
 *
 * <p>A regional host name contains a digest of the names and UIDs of both projects, so it needs no registry and no
 * other project can claim it.
 */
@NullMarked
package net.statemesh.gateway.plan;

import org.jspecify.annotations.NullMarked;
