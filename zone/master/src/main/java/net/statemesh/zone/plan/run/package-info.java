// SPDX-License-Identifier: Apache-2.0
/**
 * Pure planning of runs and their retention.
 *
 * <p>A run's pod has its application's label, so that network policies treat it like the application, and a readiness
 * gate that never opens, so that it gets no requests. Code that selects replicas by that label must exclude
 * {@code statemesh.net/run}.
 */
@NullMarked
package net.statemesh.zone.plan.run;

import org.jspecify.annotations.NullMarked;
