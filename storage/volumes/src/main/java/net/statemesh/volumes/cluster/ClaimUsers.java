// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;

/** Watches which nodes have been assigned a pod that uses a claim. Only the scheduler can assign one. Thread-safe. */
final class ClaimUsers implements AutoCloseable {
    private static final String BY_CLAIM = "claim";
    private static final String BY_HAVING_CLAIMS = "has-claims";

    private final SharedIndexInformer<Pod> pods;

    /** Returns once it has seen all pods. */
    ClaimUsers(KubernetesClient client) {
        pods = client.pods()
                .inAnyNamespace()
                .runnableInformer(0)
                .addIndexers(Map.of(
                        BY_CLAIM,
                        ClaimUsers::claims,
                        BY_HAVING_CLAIMS,
                        pod -> List.of(Boolean.toString(!claims(pod).isEmpty()))))
                .run();
    }

    Set<String> nodesUsing(PersistentVolumeClaim claim) {
        return nodes(BY_CLAIM, Cache.metaNamespaceKeyFunc(claim));
    }

    Set<String> nodesUsingAnyClaim() {
        return nodes(BY_HAVING_CLAIMS, Boolean.toString(true));
    }

    private Set<String> nodes(String index, String key) {
        return ConsistentIndex.read(pods.getIndexer(), index, key).stream()
                .filter(pod -> !List.of("Succeeded", "Failed")
                        .contains(String.valueOf(pod.getStatus().getPhase())))
                .flatMap(pod -> Stream.ofNullable(pod.getSpec().getNodeName()))
                .collect(Collectors.toSet());
    }

    private static List<String> claims(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> volume.getEphemeral() != null
                        ? Stream.of(pod.getMetadata().getName() + "-" + volume.getName())
                        : Stream.ofNullable(volume.getPersistentVolumeClaim())
                                .map(PersistentVolumeClaimVolumeSource::getClaimName))
                .map(claim -> Cache.namespaceKeyFunc(pod.getMetadata().getNamespace(), claim))
                .toList();
    }

    @Override
    public void close() {
        pods.close();
    }
}
