// SPDX-License-Identifier: Apache-2.0
/** Deployments, ReplicaSets and ReplicationControllers: pods of which any will do. Pure. */
@NullMarked
package net.statemesh.zone.plan.workload.deployment;

import org.jspecify.annotations.NullMarked;
