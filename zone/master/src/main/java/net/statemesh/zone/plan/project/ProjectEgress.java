// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.InternalRanges;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.machine.Ipv4Range;

/**
 * Keeps the projects of an existing cluster from private networks, metadata services and the cluster's other pods. In
 * other zones, the nodes do that. Pure.
 */
public final class ProjectEgress {
    public static final String NAME = "statemesh-egress";

    private static final int DNS_PORT = 53;
    private static final String IPV6_INTERNET = "2000::/3";
    private static final LabelSelectorRequirement OF_A_PROJECT =
            new LabelSelectorRequirement(Labels.PROJECT, "Exists", List.of());

    private ProjectEgress() {}

    /**
     * Builds a project's egress policy. DNS is open at every address, because a cluster's resolver can be a pod, a node
     * or a server of the cloud.
     *
     * @param ingress the project's ingress policy, built to exclude the applications with egress rules of their own
     */
    public static NetworkPolicy policy(NetworkPolicy ingress) {
        LabelSelector projects =
                new LabelSelectorBuilder().withMatchExpressions(OF_A_PROJECT).build();
        NetworkPolicyPeer routers = new NetworkPolicyPeer(
                null,
                new LabelSelector(List.of(), Map.of("kubernetes.io/metadata.name", SystemNames.NAMESPACE)),
                new LabelSelector(List.of(), Map.of("app.kubernetes.io/name", "statemesh-ingress")));
        List<NetworkPolicyPeer> peers = Stream.concat(
                        Stream.of(
                                new NetworkPolicyPeer(null, null, new LabelSelector()),
                                new NetworkPolicyPeer(null, projects, projects),
                                routers,
                                new NetworkPolicyPeer(new IPBlock(IPV6_INTERNET, List.of()), null, null)),
                        onInternet(Ipv4Range.of("0.0.0.0/0")))
                .toList();
        List<NetworkPolicyPort> dns = Stream.of("UDP", "TCP")
                .map(protocol -> new NetworkPolicyPort(null, new IntOrString(DNS_PORT), protocol))
                .toList();
        return new NetworkPolicyBuilder()
                .withMetadata(ingress.getMetadata().edit().withName(NAME).build())
                .withNewSpec()
                .withPodSelector(ingress.getSpec().getPodSelector())
                .withPolicyTypes("Egress")
                .withEgress(new NetworkPolicyEgressRule(dns, List.of()), new NetworkPolicyEgressRule(List.of(), peers))
                .endSpec()
                .build();
    }

    /** Narrows an application's own policy, whose addresses and namespaces its author chooses, to the same limits. */
    public static NetworkPolicy confine(NetworkPolicy ofApplication) {
        List<NetworkPolicyEgressRule> rules = ofApplication.getSpec().getEgress().stream()
                // Only the rule for DNS has ports. The other one always keeps the application itself as a peer.
                .map(rule -> rule.getPorts().isEmpty()
                        ? new NetworkPolicyEgressRule(
                                List.of(),
                                rule.getTo().stream()
                                        .flatMap(ProjectEgress::confine)
                                        .toList())
                        : rule)
                .toList();
        return ofApplication.edit().editSpec().withEgress(rules).endSpec().build();
    }

    private static Stream<NetworkPolicyPeer> confine(NetworkPolicyPeer peer) {
        if (peer.getIpBlock() != null) {
            return Ipv4Range.parse(peer.getIpBlock().getCidr()).stream().flatMap(ProjectEgress::onInternet);
        }
        return Stream.of(
                peer.getNamespaceSelector() == null
                        ? peer
                        : peer.edit()
                                .editNamespaceSelector()
                                .addToMatchExpressions(OF_A_PROJECT)
                                .endNamespaceSelector()
                                .build());
    }

    private static Stream<NetworkPolicyPeer> onInternet(Ipv4Range range) {
        if (InternalRanges.IPV4.stream().anyMatch(internal -> internal.contains(range))) {
            return Stream.empty();
        }
        List<String> except = InternalRanges.IPV4.stream()
                .filter(range::contains)
                .map(ProjectEgress::cidr)
                .toList();
        return Stream.of(new NetworkPolicyPeer(new IPBlock(cidr(range), except), null, null));
    }

    private static String cidr(Ipv4Range range) {
        return range.prefix() == Integer.SIZE ? range + "/32" : range.toString();
    }
}
