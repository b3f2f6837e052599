// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.domain.CustomDomain;

/** A customer's own domain gets what the generated host of its application gets. Pure. */
final class DomainRoutes {
    /** Before the name of a domain where an application's would stand; no name has a slash. */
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

    /** Empty unless the master has found that DNS names this very application. */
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
