// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;

/** Types of {@link Condition}. */
public final class ConditionTypes {
    /** Application: the spec passed validation. */
    public static final String ACCEPTED = "Accepted";
    /** Application: every wanted replica of the current revision is ready. */
    public static final String SERVING = "Serving";
    /** Application: a new revision is being rolled out. */
    public static final String PROGRESSING = "Progressing";
    /** Application: the newest release did not become ready and an earlier one took over. */
    public static final String ROLLED_BACK = "RolledBack";
    /** Node: what the master found by the health protocol; absent where no heartbeat ever came. */
    public static final String ALIVE = "Alive";
    /** Node: it has not renewed its lease for so long that its replicas are replaced; absent where that never was so. */
    public static final String LOST = "Lost";
    /** Node: no replica is left on it, because it is to be drained. */
    public static final String DRAINED = "Drained";

    /** Node: volumes count on it, so that a drain is not over; absent where none ever did. */
    public static final String KEEPS_VOLUMES = "KeepsVolumes";
    /** Node: it is in the node set that the chain has elected. For people; the master goes by {@link net.statemesh.api.node.NodeSet}. */
    public static final String ELECTED = "Elected";
    /** Node: the node agent enforces network policies. Absent on nodes that run another kubelet. */
    public static final String NETWORK_POLICY_ENFORCED = "NetworkPolicyEnforced";
    /** Pod: it will be ended for a reason that is not its own (a Kubernetes condition). */
    public static final String DISRUPTION_TARGET = "DisruptionTarget";
    /** Project: namespace, quota, policy and rights exist. */
    public static final String READY = "Ready";
    /** Project: its walls are enforced on the network. */
    public static final String ISOLATED = "Isolated";

    /** The conditions of a node that only the control plane writes. */
    public static final List<String> SET_ON_NODES_BY_THE_ZONE = List.of(ALIVE, LOST, DRAINED, ELECTED, KEEPS_VOLUMES);

    private ConditionTypes() {}
}
