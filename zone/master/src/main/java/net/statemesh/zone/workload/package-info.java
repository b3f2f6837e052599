// SPDX-License-Identifier: Apache-2.0
/** Runs Kubernetes' workload kinds on the own engine: shows each to its planner, and writes what that says. */
@NullMarked
package net.statemesh.zone.workload;

import org.jspecify.annotations.NullMarked;
