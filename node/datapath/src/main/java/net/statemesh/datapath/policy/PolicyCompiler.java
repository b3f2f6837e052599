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
 * From the NetworkPolicies of a zone to rules for single pods. Beside what the API says: a block of addresses never means a pod, so that
 * {@code 0.0.0.0/0} opens a project to the world and not to its neighbours.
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
     * A zone at one moment.
     *
     * @param namespaces labels by name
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
     * @param unprotected namespaces that may have pods on such a node. Nothing filters what those pods receive, so pods of other
     *     namespaces get egress rules that exclude these namespaces, whatever the policies allow.
     */
    public PolicyCompiler(
            Map<String, Map<String, String>> namespaces,
            Collection<NetworkPolicy> policies,
            Collection<PodGroup> groups,
            Set<String> unprotected) {
        this(PolicyIndex.of(namespaces, policies, groups), unprotected);
    }

    /** The same over an index. {@link #sets()} is valid only until the index changes. */
    public PolicyCompiler(PolicyIndex zone, Set<String> unprotected) {
        this.zone = zone;
        this.unprotected = Set.copyOf(unprotected);
    }

    /** What a pod may receive, and what it may send. */
    public record Walls(Ruleset ingress, Ruleset egress) {}

    /** The groups of each set that rules compiled so far speak of. */
    public Map<Long, Set<Long>> sets() {
        return sets;
    }

    /**
     * The walls of one pod.
     *
     * @param ports as in {@link PodGroup}
     */
    public Walls of(String namespace, Map<String, String> labels, SortedMap<String, Integer> ports) {
        List<NetworkPolicySpec> about =
                about(namespace, labels).map(NetworkPolicy::getSpec).toList();
        Direction in = new Direction(namespace, ports);
        Direction out = new Direction(namespace, null);
        for (NetworkPolicySpec spec : about) {
            if (isAbout(spec, INGRESS)) {
                in.isOpen = false;
                spec.getIngress().forEach(rule -> in.add(rule.getFrom(), rule.getPorts()));
            }
            if (isAbout(spec, EGRESS)) {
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

    /**
     * Names of the policies without which a pod's wall would let everything through in one direction.
     *
     * @param isOutgoing what the pod sends
     */
    public List<String> names(String namespace, Map<String, String> labels, boolean isOutgoing) {
        return about(namespace, labels)
                .filter(policy -> isAbout(policy.getSpec(), isOutgoing ? EGRESS : INGRESS))
                .map(policy -> policy.getMetadata().getName())
                .sorted()
                .toList();
    }

    private Stream<NetworkPolicy> about(String namespace, Map<String, String> labels) {
        return zone.policiesIn(namespace).stream()
                .filter(policy -> policy.getSpec() != null
                        && Selectors.matches(policy.getSpec().getPodSelector(), labels));
    }

    /** Without types, a policy is about what comes in, and about what goes out only where it has rules for that. */
    private static boolean isAbout(NetworkPolicySpec spec, String type) {
        return spec.getPolicyTypes().isEmpty()
                ? type.equals(INGRESS) || !spec.getEgress().isEmpty()
                : spec.getPolicyTypes().contains(type);
    }

    /** The rules of one direction, from all policies. */
    private final class Direction {
        private final String namespace;
        /** Named ports of the one pod that is reached; null where each peer has its own. */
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

        /** A name means another number in another pod. */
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
         * Whom a list means; an empty one means everybody.
         *
         * @param some of the pods only, as {@code which} says
         */
        private List<Peers> peers(List<NetworkPolicyPeer> peers, Predicate<PodGroup> some, String which) {
            if (peers.isEmpty()) {
                return which.isEmpty()
                        ? List.of(new Peers.Everyone())
                        : List.of(pods(new LabelSelector(), new LabelSelector(), some, which));
            }
            List<Peers> found = new ArrayList<>();
            for (NetworkPolicyPeer peer : peers) {
                if (peer.getIpBlock() == null) {
                    found.add(pods(peer.getNamespaceSelector(), peer.getPodSelector(), some, which));
                } else {
                    outside(peer.getIpBlock()).forEach(block -> found.add(new Peers.Outside(block)));
                }
            }
            return found;
        }

        private Peers pods(
                @Nullable LabelSelector inNamespaces,
                @Nullable LabelSelector pods,
                Predicate<PodGroup> some,
                String which) {
            long set = ContentId.of((inNamespaces == null ? namespace : inNamespaces) + "|" + pods + "|" + which);
            sets.computeIfAbsent(
                    set,
                    unknown -> selected(inNamespaces)
                            .flatMap(zone::groupsIn)
                            .filter(some)
                            .filter(group -> Selectors.matches(pods, group.labels()))
                            .map(PodGroup::id)
                            .collect(Collectors.toUnmodifiableSet()));
            return new Peers.Pods(set);
        }

        private Stream<String> selected(@Nullable LabelSelector inNamespaces) {
            return inNamespaces == null ? Stream.of(namespace) : zone.selected(inNamespaces);
        }
    }

    /** Nothing for blocks of IPv6: pods have no such addresses. */
    private static List<Ipv4Range> outside(IPBlock block) {
        List<Ipv4Range> except = block.getExcept().stream()
                .flatMap(each -> Ipv4Range.around(each).stream())
                .toList();
        return Ipv4Range.around(block.getCidr())
                .map(range -> range.without(except))
                .orElse(List.of());
    }
}
