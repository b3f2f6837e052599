// SPDX-License-Identifier: Apache-2.0
/** Collects the load of applications and writes the replica counts that {@code zone.plan.autoscale} decides. */
@NullMarked
package net.statemesh.zone.autoscale;

import org.jspecify.annotations.NullMarked;
