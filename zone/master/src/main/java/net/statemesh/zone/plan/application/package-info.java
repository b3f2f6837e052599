// SPDX-License-Identifier: Apache-2.0
/**
 * Pure planning of an application's releases, pods and status. Start with {@code ApplicationPlanner}.
 *
 * <p>A release has neither {@code replicas} nor {@code stopped}, because a rollback must not change how many replicas
 * run. An automatic rollback carries the resource version that was evaluated, so it never overwrites a newer change. A
 * failed first deploy stays, because it holds the evidence that its owner needs.
 *
 * <p>{@code hostUsers} and {@code runtimeClassName} are immutable, so a pod's isolation is chosen before it has a node.
 */
@NullMarked
package net.statemesh.zone.plan.application;

import org.jspecify.annotations.NullMarked;
