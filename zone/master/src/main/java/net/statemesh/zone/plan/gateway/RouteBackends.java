// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.ingress.Branch;
import org.jspecify.annotations.Nullable;

/** Resolves the {@code backendRefs} of a route. */
record RouteBackends(JsonNode route, References references) {
    private static final String SERVICE = "Service";

    static Stream<JsonNode> of(JsonNode route) {
        return route.at("/spec/rules")
                .valueStream()
                .flatMap(rule -> rule.path("backendRefs").valueStream());
    }

    /**
     * A reference that cannot be followed keeps its weight, so that its share of the requests fails instead of going to
     * the others.
     */
    List<Branch.Backend> ofRule(JsonNode rule) {
        return rule.path("backendRefs")
                .valueStream()
                .map(this::backendOrInvalid)
                .toList();
    }

    private Branch.Backend backendOrInvalid(JsonNode ref) {
        if (!ref.path("filters").isEmpty()) {
            throw new Unsupported(
                    Unsupported.VALUE,
                    "the backend '" + ref.path("name").asText()
                            + "' has filters, which are supported only on the rule");
        }
        try {
            return backend(ref);
        } catch (Unsupported _) {
            return Branch.Backend.invalid(ref.path("weight").asInt(1));
        }
    }

    private Branch.Backend backend(JsonNode ref) {
        String name = ref.path("name").asText();
        if (!ref.path("group").asText().isEmpty()
                || !ref.path("kind").asText(SERVICE).equals(SERVICE)) {
            throw new Unsupported(
                    "InvalidKind",
                    "the backend '" + name + "' is a " + GatewayApi.kind(ref) + ", but must be a Service");
        }
        String namespace = GatewayApi.namespace(route);
        if (!ref.path("namespace").asText(namespace).equals(namespace)) {
            throw new Unsupported(
                    "RefNotPermitted",
                    "Service '" + name + "' must be in namespace " + namespace + "; ReferenceGrants are not supported");
        }
        int port = ref.path("port").asInt();
        return new Branch.Backend(
                name,
                port,
                ref.path("weight").asInt(1),
                BackendTlsPolicies.forBackend(namespace, name, port, references).orElse(null));
    }

    /** The condition {@code ResolvedRefs}; {@code services} are those of the route's namespace, by name. */
    Finding finding(Function<String, @Nullable Service> services) {
        return of(route)
                .flatMap(ref -> problem(ref, services).stream())
                .findFirst()
                .orElse(Finding.holding(Finding.RESOLVED, "all backends are resolved"));
    }

    private Optional<Finding> problem(JsonNode ref, Function<String, @Nullable Service> services) {
        try {
            String name = backend(ref).service();
            return services.apply(name) == null
                    ? Optional.of(new Finding(
                            Finding.RESOLVED,
                            false,
                            "BackendNotFound",
                            "Service '" + name + "' is not in this namespace"))
                    : Optional.empty();
        } catch (Unsupported e) {
            return Optional.of(e.asFinding(Finding.RESOLVED));
        }
    }
}
