// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;

/** Finds the applications that a node's restart would interrupt although they have several replicas. */
public final class LastReplicas {
    private record Application(String project, String name) {}

    private LastReplicas() {}

    /** Returns why the node should wait, or empty if each such application is ready on another node. */
    public static Optional<String> on(String node, KubernetesClient client) {
        return client
                .pods()
                .inAnyNamespace()
                .withLabel(Labels.APPLICATION)
                .withField("spec.nodeName", node)
                .list()
                .getItems()
                .stream()
                .map(Pod::getMetadata)
                .map(pod -> new Application(
                        pod.getNamespace(),
                        Objects.requireNonNull(pod.getLabels().get(Labels.APPLICATION))))
                .distinct()
                .filter(each -> isReadyOnlyOn(
                        node,
                        client.pods()
                                .inNamespace(each.project())
                                .withLabel(Labels.APPLICATION, each.name())
                                .list()
                                .getItems()))
                .findFirst()
                .map(each -> "the application " + each.name() + " has no ready replica on another node");
    }

    private static boolean isReadyOnlyOn(String node, List<Pod> pods) {
        List<Pod> replicas = pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && !StatusConditions.isFinished(pod))
                .toList();
        return replicas.size() > 1
                && replicas.stream()
                        .filter(StatusConditions::isReady)
                        .map(pod -> pod.getSpec().getNodeName())
                        .distinct()
                        .toList()
                        .equals(List.of(node));
    }
}
