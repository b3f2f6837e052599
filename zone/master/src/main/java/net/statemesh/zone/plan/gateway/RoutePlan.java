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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final String INGRESS_REFUSED = "IngressRefused";
    private static final Pattern NAME_SUFFIX = Pattern.compile("-[0-9]+$");
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

    private final JsonNode route;
    private final Function<String, Optional<JsonNode>> gateways;
    private final Map<String, String> labels;
    private final References references;
    private final Map<JsonNode, Attachment> parents;
    private @Nullable RouteTranslation translation;

    public RoutePlan(JsonNode route, Function<String, Optional<JsonNode>> gateways, Map<String, String> labels) {
        this(route, gateways, labels, References.NONE);
    }

    /**
     * Creates the plan.
     *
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

    public static String ingressName(String kind, String route) {
        return Hostnames.shortened(route, MAX_NAME_CHARS) + "-" + kind.toLowerCase(Locale.ROOT);
    }

    /** {@link #ingressName}, with a number appended if another Ingress has that name. */
    public static String freeIngressName(String kind, String route, Predicate<String> isTaken) {
        String name = ingressName(kind, route);
        for (int number = 2; isTaken.test(name); number++) {
            name = ingressName(kind, route) + "-" + number;
        }
        return name;
    }

    /** Returns the route that an Ingress was generated from. */
    public static Optional<OwnerReference> routeOf(Ingress ingress) {
        String name = NAME_SUFFIX.matcher(ingress.getMetadata().getName()).replaceFirst("");
        return ingress.getMetadata().getOwnerReferences().stream()
                .filter(owner -> GatewayApi.ROUTES.contains(owner.getKind())
                        && ingressName(owner.getKind(), owner.getName()).equals(name))
                .findFirst();
    }

    /**
     * The Ingress that should exist, including the {@link ClosedPaths} that {@code present} carries. An Ingress that
     * does not belong to a route is left as it is.
     */
    public Optional<Ingress> wanted(@Nullable Ingress present) {
        if (present != null && routeOf(present).isEmpty()) {
            return Optional.of(present);
        }
        if (translation().hosts().isEmpty() || translation().branches().isEmpty()) {
            return Optional.empty();
        }
        Ingress made = ingress(present == null ? List.of() : ClosedPaths.carriedBy(present));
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

    /**
     * Its rules have no paths, so a router that does not know the branches annotation serves nothing rather than too
     * much.
     */
    private Ingress ingress(List<Branch> carried) {
        String kind = GatewayApi.kind(route);
        Map<String, String> annotations = new HashMap<>(Map.of(
                Annotations.BRANCHES,
                Branch.write(ClosedPaths.concat(translation().branches(), carried))));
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
                .withRules(writableHosts().stream()
                        .map(host -> new IngressRule(host.isEmpty() ? null : host, null))
                        .toList())
                .endSpec()
                .build();
    }

    /**
     * One invalid host would make the API server refuse the Ingress for all hosts. If no host is valid, that refusal is
     * the right result.
     */
    private List<String> writableHosts() {
        List<String> valid = translation().hosts().stream()
                .filter(host -> host.isEmpty()
                        || (Hostnames.isDnsName(host.startsWith("*.") ? host.substring(2) : host)
                                && !IP_ADDRESS.matcher(host).matches()))
                .toList();
        return valid.isEmpty() ? translation().hosts() : valid;
    }

    /**
     * Returns the status, including other controllers' entries. It is empty while the Ingress waits for its hosts, and
     * for a route that does not concern the zone.
     *
     * @param ingress the result of {@link #wanted}
     * @param services the namespace's Services by name
     */
    public Optional<JsonNode> status(
            @Nullable Ingress ingress, HostClaims claims, Function<String, @Nullable Service> services, Instant now) {
        return status(() -> acceptance(ingress, claims, services), services, now);
    }

    /**
     * The status after the API server has refused to write the Ingress. Empty if the status already says so for this
     * generation, because a cause whose text varies would otherwise be written in an endless loop.
     */
    public Optional<JsonNode> statusAfterRefusal(
            String cause, Function<String, @Nullable Service> services, Instant now) {
        boolean isReported = route.at("/status/parents")
                .valueStream()
                .filter(GatewayApi::isOwnEntry)
                .flatMap(entry -> entry.path("conditions").valueStream())
                .anyMatch(condition -> condition.path("reason").asText().equals(INGRESS_REFUSED)
                        && condition.path("observedGeneration").asInt()
                                == route.at("/metadata/generation").asInt());
        Finding refused = Finding.refused(
                INGRESS_REFUSED,
                "the route is not applied, because the API server refused its Ingress; the master keeps trying: "
                        + cause);
        return isReported ? Optional.empty() : status(() -> Optional.of(refused), services, now);
    }

    private Optional<JsonNode> status(
            Supplier<Optional<Finding>> acceptance, Function<String, @Nullable Service> services, Instant now) {
        JsonNode before = route.at("/status/parents");
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = status.putArray("parents");
        before.valueStream().filter(entry -> !GatewayApi.isOwnEntry(entry)).forEach(entries::add);
        if (parents.isEmpty() && entries.size() == before.size()) {
            return Optional.empty();
        }
        return acceptance.get().map(accepted -> {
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
        List<String> writable = writableHosts();
        String warnings = Stream.concat(
                        translation().hosts().stream()
                                .filter(host -> !writable.contains(host))
                                .map(host -> "host '" + host + "' is not served: it must be a DNS name"),
                        verdict.warnings().stream().map(IngressVerdict.Warning::message))
                .map(warning -> "; " + warning)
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
