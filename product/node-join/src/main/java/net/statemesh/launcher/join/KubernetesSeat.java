// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeUse;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.node.preflight.Check;
import net.statemesh.node.preflight.Check.Verdict;

/** This machine's place in the zone's Kubernetes. */
final class KubernetesSeat {
    private static final String STEP = "kubernetes";

    private final ClusterRecord cluster;
    private final NodeAgent agent;
    private final String name;
    private final Steps steps;

    KubernetesSeat(ClusterRecord cluster, String name, Steps steps) {
        this.cluster = cluster;
        this.agent = NodeAgent.of(cluster.agent());
        this.name = name;
        this.steps = steps;
    }

    /** Fails unless the cluster would let this machine in under its name, and the machine has what that takes. Changes nothing. */
    void check(Invitation invitation, Optional<String> nodeKey) {
        // one that is in has no need of the token, which may have expired since
        Optional<ClusterAccess> admitted =
                Files.exists(Places.CLUSTER) ? ClusterAccess.asNode(cluster) : Optional.empty();
        try (ClusterAccess access = admitted.orElseGet(() -> ClusterAccess.invited(cluster, invitation))) {
            Optional<Node> namesake = access.node(name);
            String version = access.version();
            List<Check> checks = MachineFitness.checks(agent, version);
            MachineFitness.require(checks);
            namesake.ifPresent(node -> NodeObject.requireFree(node, nodeKey));
            checks.stream()
                    .filter(check -> check.verdict() != Verdict.OK)
                    .forEach(check -> steps.warn("machine", MachineFitness.spoken(check)));
            steps.done("machine", name + " can be a node of Kubernetes " + version + " at " + cluster.apiServer());
        }
    }

    void take(Applicant applicant) throws IOException, InterruptedException {
        cluster.write();
        agent.start(applicant);
        await(
                () -> unless(agent.validCredentials().isPresent(), "the node has no certificate yet"),
                "the zone's administrator sees its request with: kubectl get csr");
        try (ClusterAccess access = ClusterAccess.asNode(cluster).orElseThrow()) {
            String absent = "the node is not registered yet";
            await(
                    () -> unless(access.node(name).isPresent(), absent),
                    "if its Node was deleted: systemctl restart " + agent.unit().service());
            Map<String, String> labels = new TreeMap<>(applicant.labels());
            labels.put(Labels.INVITED, "true");
            access.node(name).ifPresent(node -> access.patch(name, NodeObject.joining(node, labels)));
            await(
                    () -> access.node(name).map(NodeObject::whyNotReady).orElse(Optional.of(absent)),
                    "the cluster must provide the pod network: ask the zone's administrator");
            steps.done(STEP, name + " is ready");
            if (access.node(name).filter(node -> !NodeUse.of(node).isOpen()).isPresent()) {
                steps.warn(
                        STEP,
                        "it is cordoned, and receives no pods until the zone's administrator runs: statemesh node uncordon "
                                + name);
            }
        }
        if (applicant.invitation().signedKubelets()) {
            steps.warn(
                    STEP, "logs and exec work once the zone's administrator has approved its request: kubectl get csr");
        }
    }

    /** Returns when every replica has been replaced elsewhere. */
    void drain() throws InterruptedException {
        if (agent.credentials().stream().noneMatch(Files::exists)) {
            return; // it was never let in
        }
        try (ClusterAccess access = asNode()) {
            drain(access, name, steps, "to stay: statemesh node join ZONE");
        }
    }

    static void drain(ClusterAccess access, String name, Steps steps, String howToStay) throws InterruptedException {
        access.node(name).ifPresent(node -> access.patch(name, NodeObject.draining(node)));
        steps.await(
                "drain",
                () -> access.node(name).flatMap(NodeObject::whyNotDrained),
                "replicas move only if other nodes have capacity",
                howToStay);
        steps.done("drain", "no replica is left on " + name);
    }

    /** Takes the Node out of the cluster as far as a node may. */
    void giveUp() {
        agent.stop();
        if (agent.credentials().stream().noneMatch(Files::exists)) {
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
                        agent.credentials().stream().map(Path::toString).toList(),
                        List.of("get another one with a new invitation: statemesh node join FILE")));
    }

    private void await(Supplier<Optional<String>> obstacle, String advice) throws InterruptedException {
        steps.await(
                STEP,
                () -> {
                    agent.unit().requireAlive();
                    return obstacle.get();
                },
                agent.unit().logCommand(),
                advice);
    }

    private static Optional<String> unless(boolean reached, String obstacle) {
        return reached ? Optional.empty() : Optional.of(obstacle);
    }
}
