// SPDX-License-Identifier: Apache-2.0
/**
 * The node agent, a small kubelet. It runs the pods that are bound to its node in containerd, reports their status, and
 * serves the kubelet API. It also runs the CNI plugin, DNS server and datapath of {@code node/network}. Pods keep
 * running while it is stopped.
 *
 * <p>Start at {@code Agent}, which wires the parts together. {@code pod.PodWorker} reconciles one pod, and the pure
 * {@code pod.PodPlan} decides its next actions.
 */
@NullMarked
package net.statemesh.node;

import org.jspecify.annotations.NullMarked;
