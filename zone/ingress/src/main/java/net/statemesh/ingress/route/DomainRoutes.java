// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.route.RulesJson;

/** Derives a custom domain's routes from those of its application's generated host, or of its bucket's host. Pure. */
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
        String application = domain.getSpec() == null ? "" : domain.getSpec().application();
        return ApplicationRoutes.key(
                domain.getMetadata().getNamespace(), bucketOf(domain).isEmpty() ? application : ObjectServerNames.NAME);
    }

    private static String bucketOf(CustomDomain domain) {
        return domain.getSpec() == null ? "" : domain.getSpec().bucket();
    }

    /**
     * Returns empty unless the master has verified that the domain's DNS points to this application, or for a bucket to
     * its project.
     */
    static Optional<ApplicationRoutes> of(CustomDomain domain, ApplicationRoutes application, ZoneSettings zone) {
        String name = domain.getMetadata().getName();
        String provenFor =
                domain.getStatus() == null ? null : domain.getStatus().provenFor();
        boolean isWebsite = !bucketOf(domain).isEmpty();
        Stream<ApplicationRoutes.PathClaim> served = isWebsite
                ? websitePaths(domain, application, zone)
                : application.paths().stream().filter(path -> path.host().equals(provenFor));
        List<ApplicationRoutes.PathClaim> paths =
                served.map(path -> path.on(name)).toList();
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
                        isWebsite ? null : provenFor));
    }

    /** The server has a route for a bucket's host only while the bucket exists. */
    private static Stream<ApplicationRoutes.PathClaim> websitePaths(
            CustomDomain domain, ApplicationRoutes server, ZoneSettings zone) {
        String bucket = bucketOf(domain);
        if (!domain.verified() || !Hostnames.isDnsLabel(bucket)) {
            return Stream.empty();
        }
        String host = bucket + "." + ObjectServerNames.host(server.project(), zone);
        // On this host, the object server serves only the bucket's website, and no S3 API.
        String rules = "{\"requestHeaders\": {\"set\": {\"Host\": \"%s.website.internal\"}}}".formatted(bucket);
        Handling handling = Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read(rules));
        return server.paths().stream().filter(path -> path.host().equals(host)).map(path -> path.with(handling));
    }
}
