// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A registry's request for a bearer token (RFC 6750, section 3; CNCF Distribution, Token Authentication Specification).
 *
 * @param realm the URL of the token service
 * @param scope space-separated scopes that the request needs; may be empty
 */
record BearerChallenge(URI realm, String service, String scope) {
    private static final String SCHEME = "Bearer ";
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    /** Empty unless the response is a 401 with a Bearer challenge. Its realm is unchecked, and may be empty. */
    static Optional<BearerChallenge> of(HttpResponse<?> response) {
        String header = response.headers().firstValue("WWW-Authenticate").orElse("");
        if (response.statusCode() != 401 || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Optional.empty();
        }
        Map<String, String> parameters = new HashMap<>();
        PARAMETER.matcher(header).results().forEach(found -> parameters.put(found.group(1), found.group(2)));
        try {
            return Optional.of(new BearerChallenge(
                    new URI(parameters.getOrDefault("realm", "")),
                    parameters.getOrDefault("service", ""),
                    parameters.getOrDefault("scope", "")));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /**
     * Whether it names a zone's token service on the registry's own host. No other service may see the zone's
     * credentials.
     */
    boolean isOfZone(URI registry) {
        return service.equals(Registry.ZONE_SERVICE)
                && "https".equals(realm.getScheme())
                && registry.getHost().equalsIgnoreCase(realm.getHost());
    }

    URI tokenUrl() {
        StringBuilder url = new StringBuilder(realm + "?service=" + URLEncoder.encode(service, StandardCharsets.UTF_8));
        for (String each : scope.split(" ", -1)) {
            if (!each.isEmpty()) {
                url.append("&scope=").append(URLEncoder.encode(each, StandardCharsets.UTF_8));
            }
        }
        return URI.create(url.toString());
    }
}
