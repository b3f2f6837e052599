// SPDX-License-Identifier: Apache-2.0
/**
 * The shared parts of the pure workload planners, which read a {@link net.statemesh.zone.plan.workload.Scene} and
 * return writes.
 */
@NullMarked
package net.statemesh.zone.plan.workload;

import org.jspecify.annotations.NullMarked;
