// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Predicate;

/**
 * A {@code RequestRedirect} filter. Routers redirect all plain HTTP to HTTPS and serve every route over HTTPS, so a
 * filter that was written for an HTTP listener needs care.
 *
 * @param path the target path, or the matched path if the filter keeps it
 * @param httpsPort the zone's port, which stands for the port of every HTTPS listener
 */
record RouteRedirect(JsonNode filter, String matchedPath, String path, int httpsPort) {
    private static final String HTTPS = "https";

    /** A URL, or a path on the requested host. */
    String target() {
        String scheme = filter.path("scheme").asText(HTTPS);
        if (filter.has("hostname")) {
            // Without a scheme, the default is the listener's port. With one, it is the scheme's well-known port.
            int port = filter.path("port").asInt(filter.has("scheme") ? 0 : httpsPort);
            boolean isDefault = port == 0 || (scheme.equals(HTTPS) && port == GatewayApi.HTTPS_PORT);
            return scheme + "://" + filter.path("hostname").asText() + (isDefault ? "" : ":" + port) + path;
        }
        if (!scheme.equals(HTTPS) || !(keepsPort() || (namesHttps() && !filter.has("path")))) {
            throw new Unsupported(
                    Unsupported.VALUE,
                    "a redirect has no hostname, so it must use the scheme https and the default port");
        }
        return path;
    }

    /**
     * Whether the redirect must not apply to HTTPS requests for a host, because it would loop or hide the host's real
     * route.
     *
     * @param isPlainOnly whether the route is attached to HTTP listeners only
     * @param hasHttpsRoute tests whether a route serves a host on an HTTPS listener
     */
    boolean isRedundantFor(String host, boolean isPlainOnly, Predicate<String> hasHttpsRoute) {
        boolean keepsHost = filter.path("hostname").asText(host).equals(host);
        if (isPlainOnly && namesHttps()) {
            boolean matchesAgain = (path + "/").startsWith(matchedPath.replaceFirst("/?$", "/"));
            return (keepsHost && matchesAgain) || hasHttpsRoute.test(host);
        }
        boolean staysOnHttps = filter.path("scheme").asText(HTTPS).equals(HTTPS);
        return keepsHost && staysOnHttps && !filter.has("path") && (keepsPort() || !filter.has("hostname"));
    }

    private boolean namesHttps() {
        return filter.path("scheme").asText().equals(HTTPS);
    }

    private boolean keepsPort() {
        int port = filter.path("port").asInt(httpsPort);
        return port == httpsPort || port == GatewayApi.HTTPS_PORT;
    }
}
