// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Indexer;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;

/**
 * Finds the pods of some nodes by an index. A large zone nearly always has a dead node, whose pods every route update
 * needs.
 */
final class PodsByNode {
    private static final String INDEX = "node";

    private final Indexer<Pod> pods;

    PodsByNode(SharedIndexInformer<Pod> informer) {
        informer.addIndexers(Map.of(
                INDEX, pod -> Stream.ofNullable(pod.getSpec().getNodeName()).toList()));
        pods = informer.getIndexer();
    }

    Stream<Pod> on(Set<String> nodes) {
        return nodes.stream().flatMap(node -> ConsistentIndex.read(pods, INDEX, node).stream());
    }
}
