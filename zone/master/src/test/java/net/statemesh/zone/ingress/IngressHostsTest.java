// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.zone.TestZone;
import net.statemesh.zone.cache.FilledCache;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.ingress.HostClaims;
import org.junit.jupiter.api.Test;

class IngressHostsTest {
    private static final ZoneSettings ZONE = TestZone.SETTINGS;

    @Test
    void anIngressIsJudgedByItsProjectAndTheClaimantsOfItsHostsAlone() {
        try (FilledCache filled = new FilledCache()) {
            ZoneCache cache = filled.cache();
            for (int i = 0; i < 100; i++) {
                FilledCache.put(cache.ingresses(), ingress("project-" + i));
            }
            String ofApplication = Hostnames.generated("app-500", "app500", ZONE);
            String ofIngress = IngressNames.generated(ingress("project-9"), ZONE);
            Ingress asking = ingress("project-1", ofApplication, ofIngress);
            FilledCache.put(cache.ingresses(), asking);

            HostClaims claims = IngressHosts.around(asking, cache, ZONE);

            assertThat(claims.applications()).hasSize(10 + 1);
            assertThat(claims.ingresses()).hasSize(2);
            assertThat(claims.owner(ofApplication).orElseThrow().getMetadata().getNamespace())
                    .isEqualTo("project-50");
            assertThat(claims.owner(ofIngress).orElseThrow().getMetadata().getNamespace())
                    .isEqualTo("project-9");
        }
    }

    private static Ingress ingress(String project, String... hosts) {
        return new IngressBuilder()
                .withMetadata(FilledCache.metadata(project, "site", 1))
                .withNewSpec()
                .withIngressClassName(IngressClasses.NAME)
                .withRules(Stream.of(hosts)
                        .map(host -> new IngressRule(host, null))
                        .toList())
                .endSpec()
                .build();
    }
}
