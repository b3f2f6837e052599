// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.protocol;

/** A watcher's report that it heard a node {@code ageMillis} ago. */
public record Sighting(int node, int ageMillis) {}
