// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of replicated volumes on failing machines, disks and networks.
 *
 * <p>It runs the product's own primaries, replicas, file formats and catalog logic. A single catalog that is often
 * unreachable stands in for Ratis. Start with {@code VolumeWorld}. {@code Storm} injects the faults, and {@code Judge}
 * checks that no acknowledged write is lost.
 */
@NullMarked
package net.statemesh.block.simulator;

import org.jspecify.annotations.NullMarked;
