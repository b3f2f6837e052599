// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.ingress.HostClaims;

/** The hosts of Ingresses, for whoever grants hosts. */
public final class IngressHosts {
    private IngressHosts() {}

    /** Where an Ingress has the first claim to a host, that decides; else what is known of applications. */
    public static HostOwners before(HostOwners applications, Application asking, ZoneCache cache, ZoneSettings zone) {
        return new HostOwners() {
            @Override
            public boolean isReserved(String host) {
                return applications.isReserved(host);
            }

            @Override
            public Optional<String> otherProjectWith(String host) {
                Optional<HasMetadata> ingress = claims(
                                cache, zone, cache.applicationIndex().claiming(host))
                        .owner(host)
                        .filter(Ingress.class::isInstance);
                return ingress.isEmpty()
                        ? applications.otherProjectWith(host)
                        : ingress.map(owner -> owner.getMetadata().getNamespace())
                                .filter(project ->
                                        !project.equals(asking.getMetadata().getNamespace()));
            }

            @Override
            public Optional<String> otherApplicationAt(Entrypoint entrypoint) {
                return applications.otherApplicationAt(entrypoint);
            }
        };
    }

    static HostClaims claims(ZoneCache cache, ZoneSettings zone) {
        return claims(cache, zone, cache.applications().getStore().list());
    }

    private static HostClaims claims(ZoneCache cache, ZoneSettings zone, List<Application> applications) {
        List<IngressClass> classes = cache.ingressClasses().getStore().list();
        return new HostClaims(
                applications,
                cache.ingresses().getStore().list().stream()
                        .filter(ingress -> IngressClasses.isOurs(ingress, classes))
                        .toList(),
                zone,
                cache.domains().getStore().list());
    }
}
