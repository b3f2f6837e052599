// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import net.statemesh.datapath.kernel.Traffic;
import org.jspecify.annotations.NullMarked;

/**
 * The current pods of a node, for metering.
 *
 * @param traffic returns the byte counters by pod UID
 */
@NullMarked
public record NodeUsage(Supplier<Collection<Pod>> pods, Supplier<Map<String, Traffic>> traffic) {}
