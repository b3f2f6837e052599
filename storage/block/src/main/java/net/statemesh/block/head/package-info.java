// SPDX-License-Identifier: Apache-2.0
/**
 * The single-threaded primary of a volume, which replicates writes and keeps the replicas equal. A maintenance primary
 * serves no mount.
 */
@NullMarked
package net.statemesh.block.head;

import org.jspecify.annotations.NullMarked;
