// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.datapath.kernel.Refused;
import net.statemesh.datapath.policy.PodGroup;

/** Builds the Event messages for packets that the datapath dropped. */
final class Refusals {
    static final String REASON = Reason.CONNECTION_REFUSED;

    /** The limit per pod and call, so that a port scan cannot flood the project's Events. */
    private static final int MAX_MESSAGES = 5;

    private static final Map<Integer, String> PROTOCOLS = Map.of(1, "ICMP", 6, "TCP", 17, "UDP", 132, "SCTP");

    private Refusals() {}

    /**
     * Returns the messages by the pod's interface index.
     *
     * @param policies returns the names of the policies that caused a drop
     */
    static Map<Integer, List<String>> of(
            List<Refused> refused, Collection<PodGroup> groups, Function<Refused, List<String>> policies) {
        Map<Integer, List<String>> messages = new TreeMap<>();
        for (Refused each : refused) {
            List<String> ofPod = messages.computeIfAbsent(each.link(), link -> new ArrayList<>());
            if (ofPod.size() < MAX_MESSAGES) {
                ofPod.add(message(each, who(each.remote(), groups))
                        + because(each.cause() == Refused.Cause.POLICY ? policies.apply(each) : List.of()));
            }
        }
        return messages;
    }

    private static String message(Refused refused, String remote) {
        String port = PROTOCOLS.getOrDefault(refused.protocol(), "protocol " + refused.protocol())
                + (refused.port() == 0 ? "" : " port " + refused.port());
        return switch (refused.cause()) {
            case POLICY ->
                refused.isOutgoing()
                        ? "no network policy lets it reach " + port + " of " + remote
                        : "no network policy lets " + remote + " reach its " + port;
            case DNS_RATE ->
                "it exceeds the limit of 2,000 DNS queries per second for a replica: " + refused.packets()
                        + " queries were dropped";
            case BLOCKED_RANGE ->
                "it cannot reach " + port + " of " + remote
                        + ", because the node blocks private networks and those of its operator";
            case SMTP ->
                "it cannot reach " + port + " of " + remote
                        + ", because the node blocks SMTP; use a mail relay on port 587 or 465";
            case CONNECTION_RATE ->
                "it exceeds the node's limit on new connections to the Internet: " + refused.packets()
                        + " packets were dropped";
        };
    }

    /** The list is empty for built-in rules, such as the one that keeps pods from reaching nodes. */
    private static String because(List<String> policies) {
        return policies.isEmpty() ? "" : "; see " + String.join(", ", policies);
    }

    private static String who(String address, Collection<PodGroup> groups) {
        return groups.stream()
                .filter(group -> group.addresses().contains(address))
                .findFirst()
                .map(group ->
                        group.labels().getOrDefault(Labels.APPLICATION, "a pod") + " of project " + group.namespace())
                .orElse(address);
    }
}
