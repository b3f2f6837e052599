// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.datapath.policy.Rule.Peers;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** NetworkPolicy semantics on a zone of five pods. The compiled rules are evaluated the way {@code policy.h} evaluates them. */
class PolicySemanticsTest {
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();
    private static final Map<String, Map<String, String>> NAMESPACES =
            Map.of("shop", Map.of("team", "sales"), "blog", Map.of("team", "press"));
    private static final Map<String, PodGroup> PODS = Map.of(
            "shop/web", pod("shop", "web", 8080),
            "shop/db", pod("shop", "db", 5432),
            "shop/job", new PodGroup("shop", new TreeMap<>(), new TreeMap<>(), Set.of()),
            "blog/web", pod("blog", "web", 3000),
            "blog/db", pod("blog", "db", 5432));

    private final List<NetworkPolicy> policies = new ArrayList<>();
    private Set<String> unprotected = Set.of();

    @Test
    void podThatNoPolicySelectsIsOpen() {
        policy("shop", "{podSelector: {matchLabels: {app: 'db'}}}");
        assertThat(sources("shop/web", 80)).containsExactlyInAnyOrderElementsOf(PODS.keySet());
        assertThat(sources("blog/db", 80)).containsExactlyInAnyOrderElementsOf(PODS.keySet());
        assertThat(sources("shop/db", 80)).isEmpty();
    }

    @Test
    void podSelectorOfAPeerMeansThePolicysOwnNamespace() {
        policy("shop", "{podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: 'web'}}}]}]}");
        policy("blog", "{podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: 'web'}}}]}]}");
        PolicyCompiler compiler = compiler();
        assertThat(rules(compiler, "shop/db").ingress().id())
                .isNotEqualTo(rules(compiler, "blog/db").ingress().id());
        assertThat(sources("shop/db", 80)).containsExactly("shop/web");
        assertThat(sources("blog/db", 80)).containsExactly("blog/web");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {namespaceSelector: {matchLabels: {team: 'press'}}, podSelector: {matchLabels: {app: 'web'}}}    | blog/web
            {namespaceSelector: {matchLabels: {team: 'press'}}}, {podSelector: {matchLabels: {app: 'web'}}}  | blog/db blog/web shop/web
            {namespaceSelector: {}}                                                              | blog/db blog/web shop/db shop/job shop/web
            {podSelector: {matchExpressions: [{key: 'app', operator: 'In', values: ['web']}]}}    | shop/web
            {podSelector: {matchExpressions: [{key: 'app', operator: 'NotIn', values: ['web']}]}} | shop/db shop/job
            {podSelector: {matchExpressions: [{key: 'app', operator: 'Exists'}]}}                 | shop/db shop/web
            {podSelector: {matchExpressions: [{key: 'app', operator: 'DoesNotExist'}]}}           | shop/job
            {podSelector: {matchExpressions: [{key: 'app', operator: 'Like'}]}}                   | ""
            {ipBlock: {cidr: '0.0.0.0/0'}}                                                       | ""
            """)
    void peersSelectPods(String peers, String expected) {
        policy("shop", "{podSelector: {}, ingress: [{from: [" + peers + "]}]}");
        assertThat(String.join(" ", sources("shop/db", 80))).isEqualTo(expected);
    }

    @Test
    void policiesAddUp() {
        policy("shop", "{podSelector: {}}");
        policy("shop", "{podSelector: {}, ingress: [{ports: [{port: 80}]}]}");
        policy("shop", "{podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: 'web'}}}]}]}");
        assertThat(sources("shop/db", 80)).hasSize(PODS.size());
        assertThat(sources("shop/db", 81)).containsExactly("shop/web");
        assertThat(compiler().names("shop", Map.of(), false)).containsExactly("policy-0", "policy-1", "policy-2");
        assertThat(compiler().names("shop", Map.of(), true)).isEmpty();
    }

    @Test
    void portsKeepTheirProtocolAndRange() {
        policy(
                "shop",
                "{podSelector: {}, ingress: [{ports: [{port: 100, endPort: 102}, {protocol: 'UDP', port: 53}]}]}");
        assertThat(List.of(53, 99, 100, 102, 103))
                .filteredOn(port -> reaches("blog/web", "shop/db", TCP, port))
                .containsExactly(100, 102);
        assertThat(List.of(53, 100))
                .filteredOn(port -> reaches("blog/web", "shop/db", UDP, port))
                .containsExactly(53);
    }

    @Test
    void namedPortIsResolvedOnTheReceivingPod() {
        policy(
                "shop",
                "{podSelector: {matchLabels: {app: 'web'}}, policyTypes: ['Egress'], egress: [{ports: [{port: 'main'}]}]}");
        assertThat(targets("shop/web", 3000)).containsExactly("blog/web");
        assertThat(targets("shop/web", 5432)).containsExactly("blog/db", "shop/db");
        assertThat(reaches("shop/web", "192.0.2.1", TCP, 5432)).isFalse();

        policy("blog", "{podSelector: {}, ingress: [{ports: [{port: 'main'}]}]}");
        assertThat(targets("shop/job", 3000)).contains("blog/web").doesNotContain("blog/db");
    }

    @Test
    void addressBlockLeavesOutItsExceptionsAndIpv6() {
        policy("shop", """
                {podSelector: {}, policyTypes: ['Egress'], egress: [{to: [
                  {ipBlock: {cidr: '192.0.2.0/24', except: ['192.0.2.64/26']}}, {ipBlock: {cidr: '::/0'}}]}]}""");
        assertThat(List.of(
                        "192.0.1.255",
                        "192.0.2.0",
                        "192.0.2.63",
                        "192.0.2.64",
                        "192.0.2.127",
                        "192.0.2.128",
                        "192.0.3.0"))
                .filteredOn(address -> reaches("shop/web", address, TCP, 443))
                .containsExactly("192.0.2.0", "192.0.2.63", "192.0.2.128");
    }

    @Test
    void policyWithoutTypesRestrictsEgressOnlyIfItHasEgressRules() {
        policy("shop", "{podSelector: {matchLabels: {app: 'web'}}}");
        policy("shop", "{podSelector: {matchLabels: {app: 'db'}}, egress: [{ports: [{port: 53}]}]}");
        assertThat(reaches("shop/web", "blog/web", TCP, 80)).isTrue();
        assertThat(reaches("shop/db", "blog/web", TCP, 80)).isFalse();
        assertThat(sources("shop/db", 80)).isEmpty();
    }

    @Test
    void otherNamespacesCannotSendToAnUnprotectedOne() {
        unprotected = Set.of("blog");
        assertThat(targets("shop/web", 80)).containsExactly("shop/db", "shop/job", "shop/web");
        assertThat(reaches("shop/web", "192.0.2.1", TCP, 443)).isTrue();
        assertThat(targets("blog/web", 80)).hasSize(PODS.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{namespaceSelector: {}}"})
    void egressPolicyCannotOpenAnUnprotectedNamespace(String peers) {
        unprotected = Set.of("blog");
        policy(
                "shop",
                "{podSelector: {}, policyTypes: ['Egress'], egress: [{to: [" + peers + "], ports: [{port: 80}]}]}");
        assertThat(targets("shop/web", 80)).containsExactly("shop/db", "shop/job", "shop/web");
        assertThat(targets("shop/web", 81)).isEmpty();
    }

    private List<String> sources(String target, int port) {
        return PODS.keySet().stream()
                .filter(source -> reaches(source, target, TCP, port))
                .sorted()
                .toList();
    }

    private List<String> targets(String source, int port) {
        return PODS.keySet().stream()
                .filter(target -> reaches(source, target, TCP, port))
                .sorted()
                .toList();
    }

    /** The target is the name of a pod or an address outside the zone. */
    private boolean reaches(String source, String target, int protocol, int port) {
        PolicyCompiler compiler = compiler();
        return allows(compiler, rules(compiler, source).egress(), target, protocol, port)
                && (!PODS.containsKey(target)
                        || allows(compiler, rules(compiler, target).ingress(), source, protocol, port));
    }

    private static boolean allows(PolicyCompiler compiler, Ruleset rules, String remote, int protocol, int port) {
        PodGroup pod = PODS.get(remote);
        return rules.isOpen()
                || rules.rules().stream()
                        .filter(rule -> rule.protocol() == 0
                                || (rule.protocol() == protocol && port >= rule.from() && port <= rule.to()))
                        .anyMatch(rule -> switch (rule.peers()) {
                            case Peers.Everyone() -> true;
                            case Peers.Pods(long set) ->
                                pod != null && compiler.sets().get(set).contains(pod.id());
                            case Peers.Outside(Ipv4Range block) -> pod == null && block.contains(Ipv4Range.of(remote));
                        });
    }

    private static PolicyCompiler.Walls rules(PolicyCompiler compiler, String name) {
        PodGroup pod = PODS.get(name);
        return compiler.of(pod.namespace(), pod.labels(), pod.ports());
    }

    private PolicyCompiler compiler() {
        return new PolicyCompiler(NAMESPACES, policies, PODS.values(), unprotected);
    }

    private void policy(String namespace, String spec) {
        try {
            policies.add(new NetworkPolicyBuilder()
                    .withNewMetadata()
                    .withNamespace(namespace)
                    .withName("policy-" + policies.size())
                    .endMetadata()
                    .withSpec(JSON.readValue(spec, NetworkPolicySpec.class))
                    .build());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PodGroup pod(String namespace, String app, int mainPort) {
        return new PodGroup(
                namespace, new TreeMap<>(Map.of("app", app)), new TreeMap<>(Map.of("TCP/main", mainPort)), Set.of());
    }
}
