// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

/**
 * Annotation keys that several components share. Each comment begins with the kind of object that has the annotation.
 */
public final class Annotations {
    private static final String PREFIX = ApiGroup.GROUP + "/";

    /** On Events: the actor, such as {@code master}, {@code node-1} or a user. */
    public static final String ACTOR = PREFIX + "actor";
    /** On pods: the scheduler's last decision as compact JSON. */
    public static final String DECISION = PREFIX + "decision";
    /**
     * On pods: the application's {@code spec.restartNonce} when the pod was created. Changing that field restarts every
     * replica.
     */
    public static final String RESTART_NONCE = PREFIX + "restart-nonce";
    /** On pods of earlier releases. It has no effect, because pods request {@link Gpus#RESOURCE}. */
    public static final String GPUS = PREFIX + "gpus";
    /**
     * On pods of a gang, which is a group of replicas that are scheduled together or not at all: the size of the group.
     */
    public static final String GANG_SIZE = PREFIX + "gang-size";
    /** On pods of a gang: the seconds after which a gang that is still unscheduled is reported as timed out. */
    public static final String GANG_TIMEOUT_SECONDS = PREFIX + "gang-timeout-seconds";
    /** On objects that the master keeps for a node: the node's name, which may be too long for the object's name. */
    public static final String NODE = PREFIX + "node";
    /** On nodes: {@code true} if network policies are enforced. */
    public static final String WALLS = PREFIX + "walls";
    /** On nodes: who cordoned it and why, as written by the CLI. */
    public static final String CORDONED_BY = PREFIX + "cordoned-by";

    /** On nodes: who requested a drain, as written by the CLI. */
    public static final String DRAINED_BY = PREFIX + "drained-by";
    /** On pods: the time (RFC 3339) since which the replica gets no new requests, before it terminates. */
    public static final String DRAINING_SINCE = PREFIX + "draining-since";
    /** On pods: the pod's UID, a space, and the time (RFC 3339) at which its move to another node began. */
    public static final String REBALANCING = PREFIX + "rebalancing";
    /** On pods: the pod's UID, while the settings of its node's operator require it to move. */
    public static final String UNWANTED = PREFIX + "unwanted";
    /** On pods: their {@link net.statemesh.api.application.ReplicaPorts} as JSON. */
    public static final String PORTS = PREFIX + "ports";
    /** On applications: the user who last changed the spec, as reported by the CLI. */
    public static final String CHANGED_BY = PREFIX + "changed-by";

    /** On applications: the Git sources of their latest images as a JSON list, newest first, as clients report them. */
    public static final String SOURCES = PREFIX + "sources";

    /**
     * On applications: the authenticated user who last changed the spec, apart from {@code replicas} and
     * {@code stopped}. On Sources likewise, and on service accounts their creator. The API server sets it,
     * except on an existing cluster.
     */
    public static final String AUTHOR = PREFIX + "author";

    /**
     * On CustomResourceDefinitions: paths, separated by commas, below which the embedded API server rejects unknown
     * fields.
     */
    public static final String STRICT_FIELDS = PREFIX + "strict-fields";

    /** On applications: {@code least-requests} balances by requests in flight. The default is round robin. */
    public static final String BALANCING = PREFIX + "balancing";

    /** On Ingresses: {@link net.statemesh.api.route.RouteRules} for all of its paths, as JSON. */
    public static final String RULES = PREFIX + "rules";

    /**
     * On Ingresses: a JSON list of {@link net.statemesh.api.ingress.Branch}es, which are extra paths on each of its
     * hosts. On applications: a list in the same format, of paths that routers must refuse to serve.
     */
    public static final String BRANCHES = PREFIX + "branches";

    /**
     * On pods of workloads such as Deployments: the highest {@link net.statemesh.api.application.Priority} that their
     * project allows. The scheduler lowers a pod's priority to it.
     */
    public static final String HIGHEST_PRIORITY = PREFIX + "highest-priority";
    /**
     * On the system namespace: the kind of API server. It is {@code own} for the embedded one, and {@code dedicated}
     * for the Kubernetes that {@code statemesh zone create} installs.
     */
    public static final String ENGINE = PREFIX + "engine";

    /** On the zone's settings: the installation supports suspensions, and its roles let routers list them. */
    public static final String SUSPENSIONS = PREFIX + "suspensions";

    /** On a replica: the containers whose image tags have no pinned digest yet, as a JSON object. */
    public static final String UNPINNED = ApiGroup.GROUP + "/unpinned-images";

    private Annotations() {}
}
