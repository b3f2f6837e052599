// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;

/**
 * Types of {@link Condition}. Each comment names the kind of object that has the condition, and what {@code True}
 * means.
 */
public final class ConditionTypes {
    /** Application: the spec passed validation. */
    public static final String ACCEPTED = "Accepted";
    /** Application: every desired replica is ready, and has the current revision unless a canary runs. */
    public static final String SERVING = "Serving";
    /** Application: a new revision is being rolled out. */
    public static final String PROGRESSING = "Progressing";
    /** Application: the newest release did not become ready and an earlier one took over. */
    public static final String ROLLED_BACK = "RolledBack";
    /** Node: the master's failure detector considers it alive. Absent if the node has never sent a heartbeat. */
    public static final String ALIVE = "Alive";
    /** Node: its Lease has been stale for so long that its replicas are replaced. Absent if that has never happened. */
    public static final String LOST = "Lost";
    /** Node: a drain has removed all replicas, and no volume depends on the node. */
    public static final String DRAINED = "Drained";

    /** Node: its operator has paused it for maintenance, which drains it. */
    public static final String PAUSED = "Paused";

    /** Node: a pause began at the transition time, less than a week ago, and the proofs that it missed are excused. */
    public static final String PAUSE_EXCUSED = "PauseExcused";

    /** Node: volumes still depend on it, so a drain is incomplete. Absent if none ever did. */
    public static final String KEEPS_VOLUMES = "KeepsVolumes";
    /**
     * Node: the blockchain has elected it to take the zone's replicas. The master copies this from the
     * {@link net.statemesh.api.node.NodeSet}, and the volume controller acts on its reason.
     */
    public static final String ELECTED = "Elected";
    /** Node: the node agent enforces network policies. Absent on nodes that run another kubelet. */
    public static final String NETWORK_POLICY_ENFORCED = "NetworkPolicyEnforced";
    /** Node: its runc or containerd has known container escapes. Only enrolled nodes report it. */
    public static final String RUNTIME_VULNERABLE = "RuntimeVulnerable";
    /** Pod: Kubernetes' condition for a pod that a disruption is about to terminate. */
    public static final String DISRUPTION_TARGET = "DisruptionTarget";
    /** Project: its namespace, quota, network policy and RBAC permissions exist. */
    public static final String READY = "Ready";
    /** Project: its network policies are enforced. */
    public static final String ISOLATED = "Isolated";

    /** The conditions of a node that only the control plane writes. */
    public static final List<String> SET_ON_NODES_BY_THE_ZONE =
            List.of(ALIVE, LOST, DRAINED, ELECTED, KEEPS_VOLUMES, PAUSED, PAUSE_EXCUSED);

    private ConditionTypes() {}
}
