// SPDX-License-Identifier: Apache-2.0
/** Lets the replicas of applications follow their load: gathers the figures, and writes what {@code zone.plan.autoscale} decides. */
@NullMarked
package net.statemesh.zone.autoscale;

import org.jspecify.annotations.NullMarked;
