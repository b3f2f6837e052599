// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

/** Annotations that rooms agree on. */
public final class Annotations {
    private static final String PREFIX = ApiGroup.GROUP + "/";

    /** On events: who did it ({@code master}, {@code node-1}, a user). */
    public static final String ACTOR = PREFIX + "actor";
    /** On pods: the scheduler's last decision as compact JSON. */
    public static final String DECISION = PREFIX + "decision";
    /** On pods: the application's restart nonce that they were made for. */
    public static final String RESTART_NONCE = PREFIX + "restart-nonce";
    /** On pods: GPUs that it reserves; absent means none. */
    public static final String GPUS = PREFIX + "gpus";
    /** On pods of a gang: how many replicas get a node together or not at all. */
    public static final String GANG_SIZE = PREFIX + "gang-size";
    /** On pods of a gang: seconds until a gang without nodes is reported. */
    public static final String GANG_TIMEOUT_SECONDS = PREFIX + "gang-timeout-seconds";
    /** On what the master keeps for one node: its name, which may be too long for that of another object. */
    public static final String NODE = PREFIX + "node";
    /** On nodes: {@code true} where network policies are enforced. */
    public static final String WALLS = PREFIX + "walls";
    /** On nodes: who cordoned it and why, as the CLI wrote it. */
    public static final String CORDONED_BY = PREFIX + "cordoned-by";

    /** On nodes: who wants every replica moved away, as the CLI wrote it; absent: nobody. */
    public static final String DRAINED_BY = PREFIX + "drained-by";
    /** On pods: since when (RFC 3339) the replica gets no new requests, because it is about to be ended. */
    public static final String DRAINING_SINCE = PREFIX + "draining-since";
    /** On pods: what they were made for, as JSON of {@link net.statemesh.api.application.ReplicaPorts}. */
    public static final String PORTS = PREFIX + "ports";
    /** On applications: the user behind the last change of the spec, as the CLI knew him. */
    public static final String CHANGED_BY = PREFIX + "changed-by";

    /** On applications: the authenticated user who last changed the spec. The API server sets it, except on an existing cluster. */
    public static final String AUTHOR = PREFIX + "author";

    /** On CustomResourceDefinitions: paths, separated by commas, below which the embedded API server rejects unknown fields. */
    public static final String STRICT_FIELDS = PREFIX + "strict-fields";

    /** On applications: {@code least-requests} balances by requests in flight; else replicas take turns. */
    public static final String BALANCING = PREFIX + "balancing";

    /** On Ingresses: {@link net.statemesh.api.route.RouteRules} for all of its paths, as JSON. */
    public static final String RULES = PREFIX + "rules";

    /** On Ingresses: {@link net.statemesh.api.ingress.Branch}es of each of its hosts, as a list in JSON. On applications: closed paths. */
    public static final String BRANCHES = PREFIX + "branches";

    /** On pods of workloads in a project: the {@link net.statemesh.api.application.Priority} up to which their own counts. */
    public static final String HIGHEST_PRIORITY = PREFIX + "highest-priority";
    /** On the zone's namespace: {@code own} on the embedded API server, {@code dedicated} on the Kubernetes of {@code zone create}. */
    public static final String ENGINE = PREFIX + "engine";

    private Annotations() {}
}
