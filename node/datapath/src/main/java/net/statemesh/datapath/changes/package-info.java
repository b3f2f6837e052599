// SPDX-License-Identifier: Apache-2.0
/**
 * Pure: finds what has changed in a zone, so that a node's work follows the size of the change and not that of the
 * zone.
 */
@NullMarked
package net.statemesh.datapath.changes;

import org.jspecify.annotations.NullMarked;
