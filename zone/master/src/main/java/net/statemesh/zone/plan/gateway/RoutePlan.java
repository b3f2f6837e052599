// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.zone.plan.ingress.HostClaims;
import net.statemesh.zone.plan.ingress.IngressVerdict;
import org.jspecify.annotations.Nullable;

/** One HTTPRoute or GRPCRoute: the Ingress that serves it, and what its owner is told. */
public final class RoutePlan {
    private static final int MAX_NAME_CHARS = 200;
    private static final String UNSUPPORTED = "UnsupportedValue";

    private final JsonNode route;
    private final Map<JsonNode, Attachment> parents = new LinkedHashMap<>();
    private List<Branch> branches = List.of();
    private @Nullable String flaw;

    /**
     * @param gateways those of the zone, by {@code namespace/name}
     * @param labels of the route's namespace
     */
    public RoutePlan(JsonNode route, Function<String, Optional<JsonNode>> gateways, Map<String, String> labels) {
        this.route = route;
        for (JsonNode parent : route.at("/spec/parentRefs")) {
            GatewayApi.gatewayOf(route, parent)
                    .flatMap(gateways)
                    .ifPresent(gateway -> parents.put(parent, Attachment.of(route, parent, gateway, labels)));
        }
        try {
            branches = RouteBranches.of(route);
            Ingress made = ingress();
            IngressRules.rulesOf(made);
            IngressRules.branchesOf(made);
        } catch (IllegalArgumentException e) {
            flaw = String.valueOf(e.getMessage());
        }
    }

    /** Of the Ingress that serves a route. */
    public static String ingressName(String kind, String route) {
        return Hostnames.shortened(route, MAX_NAME_CHARS) + "-" + kind.toLowerCase(Locale.ROOT);
    }

    /** The route that an Ingress was made of. */
    public static Optional<OwnerReference> routeOf(Ingress ingress) {
        return ingress.getMetadata().getOwnerReferences().stream()
                .filter(owner -> GatewayApi.ROUTES.contains(owner.getKind())
                        && ingressName(owner.getKind(), owner.getName())
                                .equals(ingress.getMetadata().getName()))
                .findFirst();
    }

    /** What should be there under {@link #ingressName}, where {@code present} is: a route that cannot be served leaves it as it is. */
    public Optional<Ingress> wanted(@Nullable Ingress present) {
        if (present != null && (routeOf(present).isEmpty() || (flaw != null && !hosts().isEmpty()))) {
            return Optional.of(present);
        }
        if (hosts().isEmpty() || branches.isEmpty() || flaw != null) {
            return Optional.empty();
        }
        Ingress made = ingress();
        return Optional.of(present == null ? made : over(present, made));
    }

    private static Ingress over(Ingress present, Ingress made) {
        return present.edit()
                .editMetadata()
                .removeFromAnnotations(Annotations.RULES)
                .addToAnnotations(made.getMetadata().getAnnotations())
                .withOwnerReferences(made.getMetadata().getOwnerReferences())
                .endMetadata()
                .withSpec(made.getSpec())
                .build();
    }

    private List<String> hosts() {
        return parents.values().stream()
                .flatMap(parent -> parent.hosts().stream())
                .distinct()
                .toList();
    }

    /** Its own rules have no paths: a router that knows no branches serves nothing, rather than too much. */
    private Ingress ingress() {
        String kind = GatewayApi.kind(route);
        Map<String, String> annotations = new HashMap<>(Map.of(Annotations.BRANCHES, Branch.write(branches)));
        Optional.ofNullable(route.at("/metadata/annotations")
                        .path(Annotations.RULES)
                        .textValue())
                .ifPresent(rules -> annotations.put(Annotations.RULES, rules));
        return new IngressBuilder()
                .withNewMetadata()
                .withNamespace(GatewayApi.namespace(route))
                .withName(ingressName(kind, GatewayApi.name(route)))
                .withAnnotations(annotations)
                .addNewOwnerReference()
                .withApiVersion(GatewayApi.GROUP + "/" + GatewayApi.VERSION)
                .withKind(kind)
                .withName(GatewayApi.name(route))
                .withUid(route.at("/metadata/uid").asText())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withIngressClassName(IngressClasses.NAME)
                .withRules(hosts().stream()
                        .map(host -> new IngressRule(host.isEmpty() ? null : host, null))
                        .toList())
                .endSpec()
                .build();
    }

    /**
     * With what other controllers have written; empty while the Ingress waits for its hosts.
     *
     * @param ingress as {@link #wanted} has it
     * @param services of its namespace, by name
     */
    public Optional<JsonNode> status(
            @Nullable Ingress ingress, HostClaims claims, Function<String, @Nullable Service> services, Instant now) {
        JsonNode before = route.at("/status/parents");
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = status.putArray("parents");
        before.valueStream().filter(entry -> !isOurs(entry)).forEach(entries::add);
        if (parents.isEmpty() && entries.size() == before.size()) {
            return Optional.empty();
        }
        return acceptance(ingress, claims, services).map(accepted -> {
            Finding references = RouteBranches.references(route, services);
            parents.forEach((parent, attachment) -> {
                JsonNode old = before.valueStream()
                        .filter(entry ->
                                isOurs(entry) && entry.path("parentRef").equals(parent))
                        .findFirst()
                        .orElse(MissingNode.getInstance());
                List<Finding> findings =
                        List.of(Objects.requireNonNullElse(attachment.refusal(), accepted), references);
                entries.addObject()
                        .put("controllerName", GatewayApi.CONTROLLER)
                        .<ObjectNode>set("parentRef", parent)
                        .set("conditions", Finding.conditions(findings, route, old.path("conditions"), now));
            });
            // another controller may put its own last
            return Set.copyOf(entries.valueStream().toList())
                            .equals(Set.copyOf(before.valueStream().toList()))
                    ? route.path("status")
                    : status;
        });
    }

    private static boolean isOurs(JsonNode entry) {
        return entry.path("controllerName").asText().equals(GatewayApi.CONTROLLER);
    }

    private Optional<Finding> acceptance(
            @Nullable Ingress ingress, HostClaims claims, Function<String, @Nullable Service> services) {
        if (ingress != null && routeOf(ingress).isEmpty()) {
            return Optional.of(Finding.refused(
                    UNSUPPORTED,
                    "the Ingress '" + ingress.getMetadata().getName() + "' is in the way: rename it, or the route"));
        }
        if (flaw != null) {
            return Optional.of(
                    Finding.refused(UNSUPPORTED, flaw + (ingress == null ? "" : ". It is served as it was before")));
        }
        if (ingress == null) {
            return Optional.of(Finding.holding(Finding.ACCEPTED, "routers lead from HTTP to HTTPS by themselves"));
        }
        IngressVerdict verdict = IngressVerdict.of(ingress, claims, services);
        String warnings = verdict.warnings().stream()
                .map(warning -> "; " + warning.message())
                .collect(Collectors.joining());
        String urls = verdict.hosts().stream().map(claims.zone()::httpsUrl).collect(Collectors.joining(", "));
        Finding finding = urls.isEmpty()
                ? Finding.refused(UNSUPPORTED, "nothing is served" + warnings)
                : Finding.holding(Finding.ACCEPTED, "served at " + urls + warnings);
        return Optional.of(finding).filter(_ -> verdict.hosts().equals(IngressNames.held(ingress)));
    }

    /** The names of those listeners of a Gateway that take it. */
    Set<String> listenersOf(String gateway) {
        return parents.entrySet().stream()
                .filter(parent -> GatewayApi.gatewayOf(route, parent.getKey())
                        .filter(gateway::equals)
                        .isPresent())
                .flatMap(parent -> parent.getValue().listeners().stream())
                .collect(Collectors.toSet());
    }
}
