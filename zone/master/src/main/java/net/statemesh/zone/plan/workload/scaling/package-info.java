// SPDX-License-Identifier: Apache-2.0
/** Pure planning of PodDisruptionBudgets and HorizontalPodAutoscalers. */
@NullMarked
package net.statemesh.zone.plan.workload.scaling;

import org.jspecify.annotations.NullMarked;
