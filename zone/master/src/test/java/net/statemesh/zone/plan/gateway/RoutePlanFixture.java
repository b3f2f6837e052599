// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.zone.plan.ingress.HostClaims;
import org.jspecify.annotations.Nullable;

/** Plans routes of the namespace {@code team} against a Gateway {@code edge}, in a zone whose HTTPS port is 8443. */
public abstract class RoutePlanFixture implements References {
    /** The content of the ConfigMap {@code ca}. */
    public static final String CA = PemFiles.text(List.of(CertificateAuthority.create(
                    "partners", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
            .certificate()));

    static final ZoneSettings ZONE = new ZoneSettings("z", "test", 8443, 80, "");
    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    static final String WEB = "{name: web, port: 80, protocol: HTTP}";
    static final String SECURE = "{name: secure, port: 443, protocol: HTTPS}";

    final List<JsonNode> otherRoutes = new ArrayList<>();
    final List<JsonNode> policies = new ArrayList<>();

    @Override
    public Optional<String> caBundle(String namespace, String configMap) {
        return configMap.equals("ca") ? Optional.of("a comment\n" + CA) : Optional.empty();
    }

    @Override
    public List<JsonNode> routes(String namespace) {
        return otherRoutes;
    }

    @Override
    public List<JsonNode> backendTlsPolicies(String namespace) {
        return policies;
    }

    @Override
    public int httpsPort() {
        return ZONE.httpsPort();
    }

    static JsonNode yaml(String text) {
        return Serialization.unmarshal("---\n" + text, JsonNode.class);
    }

    static JsonNode route(String kind, String parent, String spec) {
        return yaml(
                "{kind: %s, metadata: {namespace: team, name: shop, uid: u, generation: 3}, spec: {parentRefs: [%s], %s}}"
                        .formatted(kind, parent, spec));
    }

    static JsonNode gateway(String namespace, String spec) {
        return yaml("{metadata: {namespace: %s, name: edge}, spec: {%s}}".formatted(namespace, spec));
    }

    final RoutePlan planWithGateway(JsonNode route, String gatewaySpec) {
        return new RoutePlan(
                route,
                key -> Optional.of(gateway(key.substring(0, key.indexOf('/')), gatewaySpec))
                        .filter(_ -> key.endsWith("/edge")),
                Map.of("tier", "gold"),
                this);
    }

    final RoutePlan plan(JsonNode route, String listeners) {
        return planWithGateway(route, "listeners: [" + listeners + "]");
    }

    final RoutePlan plan(String spec) {
        return plan(route("HTTPRoute", "{name: edge}", spec), WEB);
    }

    static List<Branch> branches(RoutePlan plan) {
        return IngressRules.branchesOf(plan.wanted(null).orElseThrow());
    }

    static JsonNode status(RoutePlan plan, @Nullable Ingress present) {
        return plan.status(present, new HostClaims(List.of(), List.of(), ZONE), _ -> null, NOW)
                .orElseThrow();
    }

    static JsonNode condition(RoutePlan plan, int index) {
        return status(plan, null).at("/parents/0/conditions/" + index);
    }
}
