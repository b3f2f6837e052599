// SPDX-License-Identifier: Apache-2.0
/**
 * The volume catalog: each volume's primary, in-sync replicas and placement.
 *
 * <p>Replicas are placed on nodes of different operators where possible, and placement reserves a volume's full size.
 * The catalog records which replicas are unvouched, so that a primary can tell while the control plane is down.
 */
@NullMarked
package net.statemesh.block.catalog;

import org.jspecify.annotations.NullMarked;
