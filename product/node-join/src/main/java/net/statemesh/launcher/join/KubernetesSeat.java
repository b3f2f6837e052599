// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.error.StateMeshException;

/** Takes this machine out of the existing cluster that it joined with an earlier release. */
final class KubernetesSeat {
    private static final String STEP = "kubernetes";

    private final ClusterRecord cluster;
    private final String name;
    private final Steps steps;

    KubernetesSeat(ClusterRecord cluster, String name, Steps steps) {
        this.cluster = cluster;
        this.name = name;
        this.steps = steps;
    }

    /** Returns when every replica has been replaced elsewhere. */
    void drain() throws InterruptedException {
        if (cluster.credentials().stream().noneMatch(Files::exists)) {
            return; // it was never let in
        }
        try (ClusterAccess access = asNode()) {
            drain(access, name, steps);
        }
    }

    static void drain(ClusterAccess access, String name, Steps steps) throws InterruptedException {
        access.node(name).ifPresent(node -> access.patch(name, NodeObject.draining(node)));
        steps.await(
                "drain",
                () -> access.node(name).flatMap(NodeObject::whyNotDrained),
                "replicas move only if other nodes have capacity",
                "to stay, ask the zone's administrator to run: statemesh node uncordon " + name);
        steps.done("drain", "no replica is left on " + name);
    }

    /** Takes the Node out of the cluster as far as a node may. */
    void giveUp() {
        cluster.stopAgent();
        if (cluster.credentials().stream().noneMatch(Files::exists)) {
            return;
        }
        try (ClusterAccess access = asNode()) {
            if (access.node(name).isEmpty() || access.delete(name)) {
                steps.done(STEP, name + " is deleted");
            } else {
                access.patch(name, NodeObject.left(Instant.now()));
                steps.done(
                        STEP,
                        name + " is marked as gone; only the zone's administrator may remove it: kubectl delete node "
                                + name);
            }
        }
    }

    private ClusterAccess asNode() {
        return ClusterAccess.asNode(cluster)
                .orElseThrow(() -> new StateMeshException(
                        JoinErrors.NOT_ADMITTED,
                        "this node's certificate has expired or is damaged.",
                        cluster.credentials().stream().map(Path::toString).toList(),
                        List.of("ask the zone's administrator to drain the node and delete it")));
    }
}
