// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.datapath.policy.Rule.Peers;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a zone's NetworkPolicies into an ingress and an egress {@link Ruleset} for each pod.
 *
 * <p>A direction is open until a policy selects the pod for it. It then allows the union of those policies' rules, with
 * one {@link Rule} per peer and port range. Egress to other, unprotected namespaces is always excluded. A selector
 * becomes a set of {@link PodGroup} IDs in {@link #sets()}. The set's ID hashes the selector, so a change of its
 * members does not change the rule. Named ports resolve against the pod itself for ingress, and against each peer group
 * for egress.
 *
 * <p>An {@code ipBlock} never matches a pod, so {@code 0.0.0.0/0} opens a project to the internet but not to other
 * projects.
 *
 * <p>An instance caches the sets for one state of the zone and is not thread-safe.
 */
public final class PolicyCompiler {
    private static final String INGRESS = "Ingress";
    private static final String EGRESS = "Egress";
    private static final Map<String, Integer> PROTOCOLS = Map.of("TCP", 6, "UDP", 17, "SCTP", 132);
    private static final Rule ALLOW_ALL = new Rule(new Peers.Everyone(), 0, 0, Rule.MAX_PORT);
    private static final Ipv4Range ANY_ADDRESS = new Ipv4Range(0, 0);

    private final PolicyIndex zone;
    private final Set<String> unprotected;
    private final Map<Long, Set<Long>> sets = new HashMap<>();

    /**
     * Compiles against a snapshot of the zone.
     *
     * @param namespaces the labels of each namespace
     */
    public PolicyCompiler(
            Map<String, Map<String, String>> namespaces,
            Collection<NetworkPolicy> policies,
            Collection<PodGroup> groups) {
        this(namespaces, policies, groups, Set.of());
    }

    /**
     * A zone in which some nodes do not enforce network policies.
     *
     * @param unprotected namespaces that may have pods on such a node. Nothing filters what those pods receive, so
     *     pods of other namespaces get egress rules that exclude these namespaces, whatever the policies allow.
     */
    public PolicyCompiler(
            Map<String, Map<String, String>> namespaces,
            Collection<NetworkPolicy> policies,
            Collection<PodGroup> groups,
            Set<String> unprotected) {
        this(PolicyIndex.of(namespaces, policies, groups), unprotected);
    }

    /** Compiles against an index. {@link #sets()} is valid only until the index changes. */
    public PolicyCompiler(PolicyIndex zone, Set<String> unprotected) {
        this.zone = zone;
        this.unprotected = Set.copyOf(unprotected);
    }

    /** A pod's compiled policies. */
    public record Walls(Ruleset ingress, Ruleset egress) {}

    /** Returns the group IDs of each set that the rules compiled so far reference. */
    public Map<Long, Set<Long>> sets() {
        return sets;
    }

    /**
     * Compiles the policies of one pod.
     *
     * @param ports as in {@link PodGroup}
     */
    public Walls of(String namespace, Map<String, String> labels, SortedMap<String, Integer> ports) {
        List<NetworkPolicySpec> selecting =
                selecting(namespace, labels).map(NetworkPolicy::getSpec).toList();
        Direction in = new Direction(namespace, ports);
        Direction out = new Direction(namespace, null);
        for (NetworkPolicySpec spec : selecting) {
            if (covers(spec, INGRESS)) {
                in.isOpen = false;
                spec.getIngress().forEach(rule -> in.add(rule.getFrom(), rule.getPorts()));
            }
            if (covers(spec, EGRESS)) {
                out.isOpen = false;
                spec.getEgress().forEach(rule -> out.add(rule.getTo(), rule.getPorts()));
            }
        }
        return new Walls(in.ruleset(), withoutUnprotected(out.ruleset(), namespace));
    }

    /** Rules can only allow, so "everyone" becomes all other known pods and all addresses outside the zone. */
    private Ruleset withoutUnprotected(Ruleset egress, String namespace) {
        List<String> excluded = unprotected.stream()
                .filter(other -> !other.equals(namespace))
                .sorted()
                .toList();
        if (excluded.isEmpty()) {
            return egress;
        }
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : egress.isOpen() ? List.of(ALLOW_ALL) : egress.rules()) {
            List<Peers> peers = switch (rule.peers()) {
                case Peers.Everyone() ->
                    List.of(podsExcept(excluded, "all", _ -> true), new Peers.Outside(ANY_ADDRESS));
                case Peers.Pods(long set) ->
                    List.of(podsExcept(excluded, Long.toString(set), sets.getOrDefault(set, Set.of())::contains));
                case Peers.Outside outside -> List.of(outside);
            };
            peers.forEach(peer -> rules.add(new Rule(peer, rule.protocol(), rule.from(), rule.to())));
        }
        return new Ruleset(false, rules);
    }

    private Peers podsExcept(List<String> excluded, String source, Predicate<Long> isMember) {
        long set = ContentId.of(source + " except " + excluded);
        sets.computeIfAbsent(
                set,
                _ -> zone.allGroups()
                        .filter(group -> !excluded.contains(group.namespace()))
                        .map(PodGroup::id)
                        .filter(isMember)
                        .collect(Collectors.toUnmodifiableSet()));
        return new Peers.Pods(set);
    }

    /** Returns the names of the policies that isolate a pod in one direction. */
    public List<String> names(String namespace, Map<String, String> labels, boolean isOutgoing) {
        return selecting(namespace, labels)
                .filter(policy -> covers(policy.getSpec(), isOutgoing ? EGRESS : INGRESS))
                .map(policy -> policy.getMetadata().getName())
                .sorted()
                .toList();
    }

    private Stream<NetworkPolicy> selecting(String namespace, Map<String, String> labels) {
        return zone.policiesIn(namespace).stream()
                .filter(policy -> policy.getSpec() != null
                        && PolicyIndex.selects(policy.getSpec().getPodSelector(), labels));
    }

    /** Without policyTypes, a policy covers ingress, and covers egress only if it has egress rules. */
    private static boolean covers(NetworkPolicySpec spec, String type) {
        return spec.getPolicyTypes().isEmpty()
                ? type.equals(INGRESS) || !spec.getEgress().isEmpty()
                : spec.getPolicyTypes().contains(type);
    }

    /** Collects the rules of one direction from all policies. */
    private final class Direction {
        private final String namespace;
        /** The pod's named ports for ingress. It is null for egress, where each peer has its own. */
        private final @Nullable SortedMap<String, Integer> ports;

        private final Set<Rule> rules = new LinkedHashSet<>();
        private boolean isOpen = true;

        Direction(String namespace, @Nullable SortedMap<String, Integer> ports) {
            this.namespace = namespace;
            this.ports = ports;
        }

        Ruleset ruleset() {
            return isOpen ? Ruleset.OPEN : new Ruleset(false, List.copyOf(rules));
        }

        void add(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> allowed) {
            if (allowed.isEmpty()) {
                peers(peers, group -> true, "").forEach(peer -> rules.add(new Rule(peer, 0, 0, Rule.MAX_PORT)));
            }
            for (NetworkPolicyPort port : allowed) {
                String protocol = Objects.requireNonNullElse(port.getProtocol(), "TCP");
                String name = port.getPort() == null ? null : port.getPort().getStrVal();
                if (name != null) {
                    addNamed(peers, protocol, protocol + "/" + name);
                } else {
                    Integer number =
                            port.getPort() == null ? null : port.getPort().getIntVal();
                    int from = Objects.requireNonNullElse(number, 0);
                    int to = Objects.requireNonNullElse(port.getEndPort(), number == null ? Rule.MAX_PORT : number);
                    peers(peers, group -> true, "").forEach(peer -> add(peer, protocol, from, to));
                }
            }
        }

        /** A port name can have a different number in each pod. */
        private void addNamed(List<NetworkPolicyPeer> peers, String protocol, String name) {
            if (ports != null) {
                Integer number = ports.get(name);
                if (number != null) {
                    peers(peers, group -> true, "").forEach(peer -> add(peer, protocol, number, number));
                }
                return;
            }
            zone.allGroups()
                    .map(group -> group.ports().get(name))
                    .filter(Objects::nonNull)
                    .distinct()
                    .sorted()
                    .forEach(number ->
                            peers(peers, group -> number.equals(group.ports().get(name)), name + "=" + number).stream()
                                    .filter(peer -> peer instanceof Peers.Pods)
                                    .forEach(peer -> add(peer, protocol, number, number)));
        }

        private void add(Peers peer, String protocol, int from, int to) {
            rules.add(new Rule(peer, Objects.requireNonNullElse(PROTOCOLS.get(protocol), -1), from, to));
        }

        /**
         * Resolves a peer list. An empty list matches every peer.
         *
         * @param groupFilter restricts the pod groups
         * @param filterKey identifies that filter in set IDs, or is empty for no filter
         */
        private List<Peers> peers(List<NetworkPolicyPeer> peers, Predicate<PodGroup> groupFilter, String filterKey) {
            if (peers.isEmpty()) {
                return filterKey.isEmpty()
                        ? List.of(new Peers.Everyone())
                        : List.of(pods(new LabelSelector(), new LabelSelector(), groupFilter, filterKey));
            }
            List<Peers> found = new ArrayList<>();
            for (NetworkPolicyPeer peer : peers) {
                if (peer.getIpBlock() == null) {
                    found.add(pods(peer.getNamespaceSelector(), peer.getPodSelector(), groupFilter, filterKey));
                } else {
                    outside(peer.getIpBlock()).forEach(block -> found.add(new Peers.Outside(block)));
                }
            }
            return found;
        }

        private Peers pods(
                @Nullable LabelSelector inNamespaces,
                @Nullable LabelSelector pods,
                Predicate<PodGroup> groupFilter,
                String filterKey) {
            long set = ContentId.of((inNamespaces == null ? namespace : inNamespaces) + "|" + pods + "|" + filterKey);
            sets.computeIfAbsent(
                    set,
                    unknown -> selected(inNamespaces)
                            .flatMap(zone::groupsIn)
                            .filter(groupFilter)
                            .filter(group -> PolicyIndex.selects(pods, group.labels()))
                            .map(PodGroup::id)
                            .collect(Collectors.toUnmodifiableSet()));
            return new Peers.Pods(set);
        }

        private Stream<String> selected(@Nullable LabelSelector inNamespaces) {
            return inNamespaces == null ? Stream.of(namespace) : zone.selected(inNamespaces);
        }
    }

    /** Expands an ipBlock without its exceptions. IPv6 blocks yield nothing, because pods use only IPv4. */
    private static List<Ipv4Range> outside(IPBlock block) {
        List<Ipv4Range> except = block.getExcept().stream()
                .flatMap(each -> Ipv4Range.around(each).stream())
                .toList();
        return Ipv4Range.around(block.getCidr())
                .map(range -> range.without(except))
                .orElse(List.of());
    }
}
