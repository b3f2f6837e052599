// SPDX-License-Identifier: Apache-2.0
/** Pure planning of Deployments, ReplicaSets and ReplicationControllers. */
@NullMarked
package net.statemesh.zone.plan.workload.deployment;

import org.jspecify.annotations.NullMarked;
