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
import net.statemesh.zone.plan.ingress.HostClaims;
import net.statemesh.zone.plan.ingress.IngressVerdict;
import org.jspecify.annotations.Nullable;

/** Plans one HTTPRoute or GRPCRoute: the Ingress that serves it, and its status. */
public final class RoutePlan {
    private static final int MAX_NAME_CHARS = 200;

    private final JsonNode route;
    private final Function<String, Optional<JsonNode>> gateways;
    private final Map<String, String> labels;
    private final References references;
    private final Map<JsonNode, Attachment> parents;
    private @Nullable RouteTranslation translation;

    /** For a route that refers to nothing but Gateways and Services. */
    public RoutePlan(JsonNode route, Function<String, Optional<JsonNode>> gateways, Map<String, String> labels) {
        this(route, gateways, labels, References.NONE);
    }

    /**
     * @param gateways the zone's Gateways, by {@code namespace/name}
     * @param labels the labels of the route's namespace
     */
    public RoutePlan(
            JsonNode route,
            Function<String, Optional<JsonNode>> gateways,
            Map<String, String> labels,
            References references) {
        this.route = route;
        this.gateways = gateways;
        this.labels = labels;
        this.references = references;
        parents = attachments(route);
    }

    private Map<JsonNode, Attachment> attachments(JsonNode of) {
        Map<JsonNode, Attachment> found = new LinkedHashMap<>();
        for (JsonNode parent : of.at("/spec/parentRefs")) {
            GatewayApi.gatewayOf(of, parent)
                    .flatMap(gateways)
                    .ifPresent(gateway -> found.put(parent, Attachment.of(of, parent, gateway, labels)));
        }
        return found;
    }

    /** Computed on demand, because the status of a Gateway needs only the attachments of its routes. */
    private RouteTranslation translation() {
        if (translation == null) {
            translation = RouteTranslation.of(route, parents.values(), this::hasHttpsRoute, references);
        }
        return translation;
    }

    private boolean hasHttpsRoute(String host) {
        return !host.isEmpty()
                && references.routes(GatewayApi.namespace(route)).stream()
                        .flatMap(other -> attachments(other).values().stream())
                        .flatMap(parent -> parent.listeners().stream())
                        .anyMatch(listener ->
                                listener.isHttps() && listener.hosts().contains(host));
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

    /** The Ingress that should exist under {@link #ingressName}. An Ingress that does not belong to a route is left as it is. */
    public Optional<Ingress> wanted(@Nullable Ingress present) {
        if (present != null && routeOf(present).isEmpty()) {
            return Optional.of(present);
        }
        if (translation().hosts().isEmpty() || translation().branches().isEmpty()) {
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

    /** Its rules have no paths, so a router that does not know the branches annotation serves nothing rather than too much. */
    private Ingress ingress() {
        String kind = GatewayApi.kind(route);
        Map<String, String> annotations = new HashMap<>(
                Map.of(Annotations.BRANCHES, Branch.write(translation().branches())));
        Optional.ofNullable(translation().rules()).ifPresent(rules -> annotations.put(Annotations.RULES, rules));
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
                .withRules(translation().hosts().stream()
                        .map(host -> new IngressRule(host.isEmpty() ? null : host, null))
                        .toList())
                .endSpec()
                .build();
    }

    /**
     * The status, including the entries of other controllers. Empty while the Ingress waits for its hosts.
     *
     * @param ingress as {@link #wanted} has it
     * @param services of its namespace, by name
     */
    public Optional<JsonNode> status(
            @Nullable Ingress ingress, HostClaims claims, Function<String, @Nullable Service> services, Instant now) {
        JsonNode before = route.at("/status/parents");
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = status.putArray("parents");
        before.valueStream().filter(entry -> !GatewayApi.isOwnEntry(entry)).forEach(entries::add);
        if (parents.isEmpty() && entries.size() == before.size()) {
            return Optional.empty();
        }
        return acceptance(ingress, claims, services).map(accepted -> {
            Finding resolved = new RouteBackends(route, references).finding(services);
            parents.forEach((parent, attachment) -> {
                JsonNode old = before.valueStream()
                        .filter(entry -> GatewayApi.isOwnEntry(entry)
                                && entry.path("parentRef").equals(parent))
                        .findFirst()
                        .orElse(MissingNode.getInstance());
                List<Finding> findings = findings(Objects.requireNonNullElse(attachment.refusal(), accepted), resolved);
                entries.addObject()
                        .put("controllerName", GatewayApi.CONTROLLER)
                        .<ObjectNode>set("parentRef", parent)
                        .set("conditions", Finding.conditions(findings, route, old.path("conditions"), now));
            });
            return GatewayApi.haveSameItems(entries, before) ? route.path("status") : status;
        });
    }

    private List<Finding> findings(Finding accepted, Finding resolved) {
        if (!accepted.holds() || translation().problems().isEmpty()) {
            return List.of(accepted, resolved);
        }
        // The Gateway API prescribes the first two words.
        String message = "Dropped Rule, whose requests get status 500: " + problems();
        return List.of(accepted, resolved, new Finding(Finding.PARTIALLY_INVALID, true, Unsupported.VALUE, message));
    }

    private String problems() {
        return String.join("; ", translation().problems());
    }

    private Optional<Finding> acceptance(
            @Nullable Ingress ingress, HostClaims claims, Function<String, @Nullable Service> services) {
        if (ingress != null && routeOf(ingress).isEmpty()) {
            return Optional.of(Finding.refused(
                    Unsupported.VALUE,
                    "the Ingress '" + ingress.getMetadata().getName() + "' is in the way; rename it or the route"));
        }
        if (!translation().problems().isEmpty() && !translation().servesAnything()) {
            return Optional.of(
                    Finding.refused(Unsupported.VALUE, problems() + ". Requests to the route's paths get status 500"));
        }
        if (ingress == null) {
            return Optional.of(Finding.holding(Finding.ACCEPTED, "routers already redirect HTTP to HTTPS"));
        }
        IngressVerdict verdict = IngressVerdict.of(ingress, claims, services);
        String warnings = verdict.warnings().stream()
                .map(warning -> "; " + warning.message())
                .collect(Collectors.joining());
        String urls = verdict.hosts().stream().map(claims.zone()::httpsUrl).collect(Collectors.joining(", "));
        Finding finding = urls.isEmpty()
                ? Finding.refused(Unsupported.VALUE, "nothing is served" + warnings)
                : Finding.holding(Finding.ACCEPTED, "served at " + urls + warnings);
        return Optional.of(finding).filter(_ -> verdict.hosts().equals(IngressNames.held(ingress)));
    }

    /** The names of the listeners of a Gateway that accept the route. */
    Set<String> listenersOf(String gateway) {
        return parents.entrySet().stream()
                .filter(parent -> GatewayApi.gatewayOf(route, parent.getKey())
                        .filter(gateway::equals)
                        .isPresent())
                .flatMap(parent -> parent.getValue().listeners().stream())
                .map(Attachment.Listener::name)
                .collect(Collectors.toSet());
    }
}
