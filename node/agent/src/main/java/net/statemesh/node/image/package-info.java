// SPDX-License-Identifier: Apache-2.0
/**
 * Pulls images with credentials, and removes unused ones.
 *
 * <p>A proxy confines the cache of an upstream kubelet. The plugin {@code AlwaysPullImages} would keep the zone's own
 * images from restarting while the control plane is down, and a cache for each project would store shared layers many
 * times.
 */
@NullMarked
package net.statemesh.node.image;

import org.jspecify.annotations.NullMarked;
