// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.price.Prices;

/**
 * What metering needs to know of a Node.
 *
 * @param live whether the node has a node key and the zone considers it alive
 * @param ownProject the project that the node is dedicated to, or empty
 * @param podRange the addresses of its pods, or empty
 */
public record MeteredNode(
        String key,
        String address,
        boolean live,
        Prices offer,
        String ownProject,
        String podRange,
        NodeConduct conduct) {
    public MeteredNode(String key, String address, boolean live, Prices offer, String ownProject, String podRange) {
        this(key, address, live, offer, ownProject, podRange, NodeConduct.INVITED);
    }

    public MeteredNode(String key, String address, boolean live, Prices offer, String ownProject) {
        this(key, address, live, offer, ownProject, "");
    }

    public static MeteredNode of(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        String key = labels.getOrDefault(Labels.NODE_KEY, "").toLowerCase(Locale.ROOT);
        String address = Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getAddresses().stream())
                .filter(each -> "InternalIP".equals(each.getType()))
                .map(each -> String.valueOf(each.getAddress()))
                .findFirst()
                .orElse("");
        return new MeteredNode(
                key,
                address,
                key.matches("0x[0-9a-f]{40}") && NodeLife.of(node).reports(),
                Prices.offeredBy(node.getMetadata().getAnnotations()),
                labels.getOrDefault(Labels.NODE_PROJECT, ""),
                Optional.ofNullable(node.getSpec())
                        .map(spec -> spec.getPodCIDR())
                        .orElse(""),
                NodeConduct.of(node));
    }
}
