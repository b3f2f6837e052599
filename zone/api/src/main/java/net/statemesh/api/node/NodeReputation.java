// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.machine.Json;

/**
 * The public view of a node. It has no addresses, and nothing about the node's pods.
 *
 * @param observed whether the zone has recorded a {@link NodeStanding}; without one, the rates mean nothing
 * @param challenges the latest results, of which the newest is last
 */
public record NodeReputation(
        String name,
        String tier,
        boolean ready,
        boolean observed,
        boolean failing,
        String failure,
        Offer offered,
        NodeStanding.Capacity proven,
        double availability,
        double passRate,
        double reputation,
        List<NodeStanding.Result> challenges) {
    private static final int MAX_MESSAGE_CHARS = 240;
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    /** The capacity that the node claims to have. */
    public record Offer(long cpuMillis, long memoryBytes) {}

    public static NodeReputation of(JsonNode object) {
        Node node = new Node();
        node.setMetadata(Json.tolerant().convertValue(object.path("metadata"), ObjectMeta.class));
        NodeStanding standing = NodeStanding.of(node);
        TrustTier tier = TrustTier.of(node);
        boolean failing = tier != TrustTier.VOUCHED && standing.failing();
        return new NodeReputation(
                node.getMetadata().getName(),
                tier.word(),
                NodeLife.of(object) == NodeLife.READY,
                ObjectMetadata.annotations(node).containsKey(NodeStanding.ANNOTATION),
                failing,
                failing ? publishable(standing.failure()) : "",
                new Offer(Quantities.cpuMillis(offered(object, "cpu")), Quantities.bytes(offered(object, "memory"))),
                standing.proven(),
                standing.availability(),
                standing.passRate(),
                standing.reputation(),
                standing.challenges().stream()
                        .map(each -> new NodeStanding.Result(
                                each.epochSecond(),
                                each.passed(),
                                each.asked(),
                                each.proved(),
                                publishable(each.message())))
                        .toList());
    }

    /** Returns the form for lists, which has only the latest challenge. */
    public NodeReputation brief() {
        return new NodeReputation(
                name,
                tier,
                ready,
                observed,
                failing,
                failure,
                offered,
                proven,
                availability,
                passRate,
                reputation,
                challenges.isEmpty() ? challenges : List.of(challenges.getLast()));
    }

    private static Quantity offered(JsonNode node, String resource) {
        return new Quantity(node.at("/metadata/annotations")
                .path(NodeGrant.ANNOTATION_PREFIX + resource)
                .asText(node.at("/status/allocatable").path(resource).asText("0")));
    }

    /** A message can quote a connection error, or text that the node has sent. */
    private static String publishable(String message) {
        String text = ADDRESS.matcher(message).replaceAll("[address]").replaceAll("[^ -~]", "?");
        return text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS));
    }
}
