// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.domain.CustomDomain;

/** Derives a custom domain's routes from those of its application's generated host. Pure. */
final class DomainRoutes {
    /** Distinguishes a domain's key from an application's, since names contain no slash. */
    static final String PREFIX = "domain/";

    private DomainRoutes() {}

    static String key(CustomDomain domain) {
        return ApplicationRoutes.key(
                domain.getMetadata().getNamespace(),
                PREFIX + domain.getMetadata().getName());
    }

    static boolean isKey(String key) {
        return key.contains("/" + PREFIX);
    }

    static String applicationKey(CustomDomain domain) {
        return ApplicationRoutes.key(
                domain.getMetadata().getNamespace(),
                domain.getSpec() == null ? "" : domain.getSpec().application());
    }

    /** Returns empty unless the master has verified that the domain's DNS points to this application. */
    static Optional<ApplicationRoutes> of(CustomDomain domain, ApplicationRoutes application, ZoneSettings zone) {
        String name = domain.getMetadata().getName();
        String provenFor =
                domain.getStatus() == null ? null : domain.getStatus().provenFor();
        List<ApplicationRoutes.PathClaim> paths = application.paths().stream()
                .filter(path -> path.host().equals(provenFor))
                .map(path -> path.on(name))
                .toList();
        return paths.isEmpty() || CustomDomain.refusal(name, zone).isPresent()
                ? Optional.empty()
                : Optional.of(new ApplicationRoutes(
                        application.project(),
                        PREFIX + name,
                        ApplicationRoutes.createdMillis(domain),
                        paths,
                        application.alive(),
                        application.stopped(),
                        application.application(),
                        provenFor));
    }
}
