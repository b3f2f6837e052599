// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.route.BackendTls;

/** Applies BackendTLSPolicies to the backends of routes, and computes their status. */
public final class BackendTlsPolicies {
    /** The limit of the CRD. */
    private static final int MAX_ANCESTORS = 16;

    private static final String INVALID = "Invalid";
    private static final Comparator<JsonNode> OLDEST_FIRST = Comparator.<JsonNode, String>comparing(
                    policy -> policy.at("/metadata/creationTimestamp").asText())
            .thenComparing(GatewayApi::name);

    private BackendTlsPolicies() {}

    /**
     * How to connect to a port of a Service. Empty means plain HTTP.
     *
     * @throws Unsupported if a policy applies but is invalid, in which case the backend must not be used
     */
    static Optional<BackendTls> forBackend(String namespace, String service, int port, References references) {
        List<JsonNode> policies = references.backendTlsPolicies(namespace);
        String portName = references.service(namespace, service).stream()
                .flatMap(found -> found.getSpec().getPorts().stream())
                .filter(each -> each.getPort() == port && each.getName() != null)
                .map(ServicePort::getName)
                .findFirst()
                .orElse("");
        return oldest(policies, service, portName)
                .or(() -> oldest(policies, service, ""))
                .map(policy -> settings(policy, references));
    }

    private static Optional<JsonNode> oldest(List<JsonNode> policies, String service, String portName) {
        return policies.stream()
                .filter(policy -> targets(policy)
                        .anyMatch(target -> target.path("name").asText().equals(service)
                                && target.path("sectionName").asText().equals(portName)))
                .min(OLDEST_FIRST);
    }

    private static Stream<JsonNode> targets(JsonNode policy) {
        return policy.at("/spec/targetRefs")
                .valueStream()
                .filter(target -> target.path("kind").asText("Service").equals("Service"));
    }

    private static BackendTls settings(JsonNode policy, References references) {
        JsonNode validation = policy.at("/spec/validation");
        String subject = "BackendTLSPolicy '" + GatewayApi.name(policy) + "'";
        String hostname = validation.path("hostname").asText();
        if (!Hostnames.isDnsName(hostname)) {
            throw new Unsupported(
                    INVALID, "the hostname of " + subject + " is '" + hostname + "', but must be a DNS name");
        }
        if (!validation.path("subjectAltNames").isEmpty()) {
            throw new Unsupported(INVALID, subject + " has subjectAltNames, which are not supported; use hostname");
        }
        JsonNode refs = validation.path("caCertificateRefs");
        return refs.isEmpty()
                        && validation.path("wellKnownCACertificates").asText().equals("System")
                ? new BackendTls(hostname, null)
                : new BackendTls(hostname, CaReferences.resolve(refs, GatewayApi.namespace(policy), references));
    }

    /**
     * The status with an entry for each of the zone's Gateways whose routes use a target of the policy. Entries of
     * other controllers stay.
     *
     * @param isOwnGateway tests a {@code namespace/name}
     */
    public static JsonNode status(JsonNode policy, Predicate<String> isOwnGateway, References references, Instant now) {
        JsonNode before = policy.at("/status/ancestors");
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = status.putArray("ancestors");
        before.valueStream().filter(entry -> !GatewayApi.isOwnEntry(entry)).forEach(entries::add);
        List<Finding> findings = findings(policy, references);
        gateways(policy, references)
                .filter(isOwnGateway)
                .limit(Math.max(0, MAX_ANCESTORS - entries.size()))
                .forEach(gateway -> {
                    JsonNode ancestor = JsonNodeFactory.instance
                            .objectNode()
                            .put("group", GatewayApi.GROUP)
                            .put("kind", GatewayApi.GATEWAY)
                            .put("namespace", gateway.substring(0, gateway.indexOf('/')))
                            .put("name", gateway.substring(gateway.indexOf('/') + 1));
                    JsonNode old = before.valueStream()
                            .filter(entry -> GatewayApi.isOwnEntry(entry)
                                    && entry.path("ancestorRef").equals(ancestor))
                            .findFirst()
                            .orElse(MissingNode.getInstance());
                    entries.addObject()
                            .put("controllerName", GatewayApi.CONTROLLER)
                            .<ObjectNode>set("ancestorRef", ancestor)
                            .set("conditions", Finding.conditions(findings, policy, old.path("conditions"), now));
                });
        return GatewayApi.haveSameItems(entries, before) ? policy.path("status") : status;
    }

    private static Stream<String> gateways(JsonNode policy, References references) {
        List<String> services =
                targets(policy).map(target -> target.path("name").asText()).toList();
        return references.routes(GatewayApi.namespace(policy)).stream()
                .filter(route -> RouteBackends.of(route)
                        .anyMatch(backend ->
                                services.contains(backend.path("name").asText())))
                .flatMap(route -> route.at("/spec/parentRefs")
                        .valueStream()
                        .flatMap(parent -> GatewayApi.gatewayOf(route, parent).stream()))
                .distinct()
                .sorted();
    }

    private static List<Finding> findings(JsonNode policy, References references) {
        Finding resolved = Finding.holding(Finding.RESOLVED, "all references are resolved");
        try {
            settings(policy, references);
        } catch (Unsupported e) {
            Finding failure = e.asFinding(Finding.RESOLVED);
            return failure.reason().equals(INVALID)
                    ? List.of(e.asFinding(Finding.ACCEPTED), resolved)
                    : List.of(Finding.refused("NoValidCACertificate", failure.message()), failure);
        }
        List<JsonNode> all = references.backendTlsPolicies(GatewayApi.namespace(policy));
        Finding accepted = targets(policy)
                .flatMap(target ->
                        oldest(
                                all,
                                target.path("name").asText(),
                                target.path("sectionName").asText())
                                .stream())
                .map(GatewayApi::name)
                .filter(winner -> !winner.equals(GatewayApi.name(policy)))
                .findFirst()
                .map(winner -> Finding.refused("Conflicted", "the older policy '" + winner + "' has the same target"))
                .orElse(Finding.holding(Finding.ACCEPTED, "routers connect to the targets with TLS"));
        return List.of(accepted, resolved);
    }
}
