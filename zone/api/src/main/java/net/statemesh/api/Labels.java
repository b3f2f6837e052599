// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;

/** Label keys that several components share. Values have at most 63 characters from {@code [A-Za-z0-9._-]}. */
public final class Labels {
    private static final String PREFIX = ApiGroup.GROUP + "/";

    /** On pods, namespaces and the objects that the master keeps for a project: name of the project. */
    public static final String PROJECT = PREFIX + "project";
    /** On the pods of an application's replicas and runs: name of the application. */
    public static final String APPLICATION = PREFIX + "application";
    /** On pods: the application's id ({@code status.id}). */
    public static final String APPLICATION_ID = PREFIX + "application-id";
    /** On pods: hash of the pod-relevant part of the application's spec. */
    public static final String REVISION = PREFIX + "revision";
    /**
     * On pods: {@link net.statemesh.api.application.Priority}. Without it, the scheduler uses {@code spec.priority}, or
     * else Normal.
     */
    public static final String PRIORITY = PREFIX + "priority";
    /** On objects that a StateMesh component created: that component. */
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** On nodes: {@code lite}, {@code virtual}, {@code bare-metal} or {@code datacenter}. */
    public static final String NODE_CLASS = PREFIX + "node-class";
    /** On nodes: {@code public} or {@code private}. */
    public static final String NODE_ADDRESS = PREFIX + "address";
    /** On nodes: {@code true} if hardware virtualization is available. */
    public static final String NODE_VIRTUALISATION = PREFIX + "virtualisation";
    /** On nodes: number of GPUs; absent means none. */
    public static final String NODE_GPU = PREFIX + "gpu";
    /** On nodes: class of the data disk: {@code nvme}, {@code ssd} or {@code hdd}. */
    public static final String NODE_DISK = PREFIX + "disk";
    /** On nodes: one label per CPU feature, {@code cpu.statemesh.net/avx2=true}. */
    public static final String NODE_CPU_FEATURE_PREFIX = "cpu." + PREFIX;
    /** On nodes: the node operator, whose nodes can fail together. */
    public static final String OPERATOR = PREFIX + "operator";

    /**
     * On nodes: the Ethereum address of the node's key, as {@code 0x} and 40 hex digits. The node's Time Tower, its
     * proof of uptime on the chain, is bound to that key.
     */
    public static final String NODE_KEY = PREFIX + "node-key";
    /**
     * On nodes: the {@link net.statemesh.api.project.Profile} that the operator offers ({@code HPC}, {@code GPU},
     * {@code CLOUD}, {@code EDGE}); absent means CLOUD.
     */
    public static final String NODE_PROFILE = PREFIX + "profile";
    /** On nodes: the only project that may use this node, as with the profile {@code MYNODE}. */
    public static final String NODE_PROJECT = PREFIX + "only-project";

    /** On nodes: {@code true} for a machine that an earlier release invited to an existing cluster. */
    public static final String INVITED = PREFIX + "invited";
    /** On namespaces: the Pod Security level that the API server enforces. */
    public static final String POD_SECURITY = "pod-security.kubernetes.io/enforce";

    public static final String REGION = "topology.kubernetes.io/region";
    public static final String ZONE = "topology.kubernetes.io/zone";
    public static final String HOSTNAME = "kubernetes.io/hostname";

    /** Labels that a node may not set on itself, because they decide who may use it. */
    public static final List<String> GIVEN_TO_NODES = List.of(NODE_PROJECT, NODE_PROFILE);
    /**
     * Labels that the embedded API server lets a node set only once, because placement relies on its operator and
     * location.
     */
    public static final List<String> SAID_ONCE_BY_NODES = List.of(OPERATOR, REGION, ZONE);

    /**
     * With the value {@code true}, this label of an Application asks for backups of its volumes. The Buckets that hold
     * such backups have it too.
     */
    public static final String VOLUME_BACKUPS = ApiGroup.GROUP + "/volume-backups";

    private Labels() {}
}
