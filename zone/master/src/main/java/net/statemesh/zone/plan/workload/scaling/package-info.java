// SPDX-License-Identifier: Apache-2.0
/** What goes by a workload's number of replicas: disruption budgets and autoscalers. Pure. */
@NullMarked
package net.statemesh.zone.plan.workload.scaling;

import org.jspecify.annotations.NullMarked;
