// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.ingress.route.ApplicationRoutes.PathClaim;

/**
 * A regional host name serves what the application's generated name serves. Without a ready local replica, it uses the
 * other zone's. Pure.
 */
final class RegionalRoutes {
    private static final String PREFIX = "regional/";
    private static final String OTHER_ZONE = "other-zone-";

    private RegionalRoutes() {}

    static boolean isKey(String key) {
        return key.contains("/" + PREFIX);
    }

    static String key(String applicationKey) {
        return applicationKey.replaceFirst("/", "/" + PREFIX);
    }

    static String applicationKey(String key) {
        return key.replace("/" + PREFIX, "/");
    }

    /** The routes count as the oldest claim, so that no other object can take the name. */
    static ApplicationRoutes of(
            String host, List<RegionalHosts.Relay> relays, ApplicationRoutes application, String generated) {
        List<PathClaim> paths = application.paths().stream()
                .filter(path -> path.host().equals(generated))
                .map(path -> withRelays(path.on(host), relays))
                .toList();
        return new ApplicationRoutes(
                application.project(),
                PREFIX + application.application(),
                0,
                paths,
                Stream.concat(application.alive().stream(), relays.stream().map(RegionalRoutes::endpoint))
                        .toList(),
                application.stopped() && relays.isEmpty(),
                application.application(),
                generated);
    }

    private static PathClaim withRelays(PathClaim path, List<RegionalHosts.Relay> relays) {
        if (!path.endpoints().isEmpty()
                || (path.handling() != null && path.handling().refused() != null)) {
            return path;
        }
        return new PathClaim(
                path.host(),
                path.path(),
                path.exact(),
                path.port(),
                path.balancing(),
                relays.stream()
                        .filter(relay -> relay.targetPort() == path.port())
                        .map(RegionalRoutes::endpoint)
                        .toList(),
                path.scaled(),
                path.handling());
    }

    private static Endpoint endpoint(RegionalHosts.Relay relay) {
        return new Endpoint(relay.address(), relay.port(), OTHER_ZONE + relay.port());
    }

    static boolean isInOtherZone(Endpoint endpoint) {
        return endpoint.replica().startsWith(OTHER_ZONE);
    }
}
