// SPDX-License-Identifier: Apache-2.0
/**
 * Runs several real storage services in one process, each with its own loopback address and folder, for integration tests
 * and benchmarks. Start with {@code LoopbackZone}.
 */
@NullMarked
package net.statemesh.storage.cluster;

import org.jspecify.annotations.NullMarked;
