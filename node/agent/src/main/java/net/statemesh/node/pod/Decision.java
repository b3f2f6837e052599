// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.List;

/**
 * The result of one reconciliation of a pod.
 *
 * @param actions the actions to start; none of them is already running
 * @param memory the state for the next reconciliation
 * @param wakeAt when to reconcile again if nothing changes
 */
record Decision(List<Action> actions, PodStatus status, PodMemory memory, Instant wakeAt) {}
