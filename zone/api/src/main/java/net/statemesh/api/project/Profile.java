// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

/**
 * The kind of nodes that a project's applications run on. The scheduler compares it with the label
 * {@link net.statemesh.api.Labels#NODE_PROFILE}, not with the hardware. Nodes that are reserved for the project match
 * every profile.
 */
public enum Profile {
    /** Nodes for high-performance computing. */
    HPC,
    /** Nodes for GPU workloads. */
    GPU,
    /** General-purpose nodes, including those without the label. */
    CLOUD,
    /** The same nodes as {@link #CLOUD}. */
    HYBRID,
    /** Nodes close to users. */
    EDGE,
    /** Only the project's own nodes. */
    MYNODE
}
