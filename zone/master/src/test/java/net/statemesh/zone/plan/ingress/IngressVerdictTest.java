// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import org.junit.jupiter.api.Test;

class IngressVerdictTest {
    private static final ZoneSettings ZONE = new ZoneSettings("z", "test", 443, 80, "");
    private static final String GENERATED = "shop-abcde.z.test";
    private static final String GUARD = "statemesh.net/rules: \"{allowFrom: ['192.0.2.1']}\"";
    private static final Service SERVICE = Serialization.unmarshal(
            "spec: {selector: {statemesh.net/application: shop}, ports: [{port: 80}]}", Service.class);
    private static final Application SHOP = Serialization.unmarshal("""
            metadata: {name: shop, namespace: team}
            spec: {entrypoints: [{port: 80}]}
            status: {id: abcde, hosts: [%s]}
            """.formatted(GENERATED), Application.class);

    private static IngressVerdict verdict(String host, String annotations, CustomDomain... domains) {
        return verdict(SHOP, host, annotations, domains);
    }

    private static IngressVerdict verdict(Application shop, String host, String annotations, CustomDomain... domains) {
        Ingress ingress = Serialization.unmarshal("""
                metadata: {name: front, namespace: team, uid: u, annotations: {%s}}
                spec: {rules: [{host: %s, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]}
                """.formatted(annotations, host), Ingress.class);
        return IngressVerdict.of(
                ingress, new HostClaims(List.of(shop), List.of(ingress), ZONE, List.of(domains)), _ -> SERVICE);
    }

    private static CustomDomain domain(String project, String status) {
        return Serialization.unmarshal(
                "metadata: {name: shop.example, namespace: %s}\nstatus: {%s}".formatted(project, status),
                CustomDomain.class);
    }

    @Test
    void domainIsGrantedOnlyToTheProjectThatVerifiedIt() {
        assertThat(verdict("shop.example", "", domain("team", "provenFor: team.z.test")))
                .isEqualTo(new IngressVerdict(List.of("shop.example"), List.of()));
        assertThat(verdict("shop.example", "", domain("team", ""), domain("rival", "provenFor: rival.z.test"))
                        .hosts())
                .isEmpty();
    }

    @Test
    void refusedIngressStillHoldsItsHost() {
        IngressVerdict verdict = verdict("a.z.test", "nginx.ingress.kubernetes.io/auth-url: x");
        assertThat(verdict.hosts()).containsExactly("a.z.test");
        assertThat(verdict.warnings()).hasSize(2);
        assertThat(verdict.warnings().getFirst().message()).contains("return 500", "auth-url");
        assertThat(verdict.warnings().getLast().message()).contains(GENERATED, "returns 500", "public: true");
    }

    @Test
    void onlyAGuardedPathDisplacesAnApplication() {
        assertThat(verdict(GENERATED, "").warnings()).singleElement().asString().contains("Application 'shop' has it");
        assertThat(verdict(GENERATED, GUARD).warnings()).isEmpty();
    }

    @Test
    void ownerIsToldOfAnotherHostWithoutTheGuard() {
        assertThat(verdict("a.z.test", GUARD).warnings())
                .singleElement()
                .asString()
                .contains(
                        Reason.GUARD_INCOMPLETE,
                        GENERATED + "/ (Application 'shop') inherits the guard of a.z.test/ (Ingress 'front')",
                        "public: true");
    }

    @Test
    void ingressWithOneKindOfGuardIsToldOfAnother() {
        Application guarded = Serialization.clone(SHOP);
        RouteRules password = RulesJson.read("{basicAuth: ['ann:$2b$04$" + "a".repeat(53) + "']}");
        guarded.setSpec(SHOP.getSpec().toBuilder()
                .entrypoints(List.of(Entrypoint.toPort(80).withRules(password)))
                .build());

        assertThat(verdict(guarded, "a.z.test", GUARD).warnings().toString())
                .contains("a.z.test/ (Ingress 'front') inherits the guard of " + GENERATED);
    }

    @Test
    void openIngressIsToldWhatItInheritsUnlessItIsPublic() {
        Application guarded = Serialization.clone(SHOP);
        guarded.setSpec(SHOP.getSpec().toBuilder()
                .entrypoints(List.of(Entrypoint.toPort(80).withRules(RulesJson.read("{allowFrom: ['192.0.2.1']}"))))
                .build());

        assertThat(verdict(guarded, "a.z.test", "").warnings())
                .singleElement()
                .asString()
                .contains("a.z.test/ (Ingress 'front') inherits the guard of " + GENERATED);
        assertThat(verdict(guarded, "a.z.test", "statemesh.net/rules: '{public: true}'")
                        .warnings())
                .isEmpty();
    }
}
