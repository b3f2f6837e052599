// SPDX-License-Identifier: Apache-2.0
/** The master's informer caches, and overlays of its writes that the watches have not shown yet. */
@NullMarked
package net.statemesh.zone.cache;

import org.jspecify.annotations.NullMarked;
