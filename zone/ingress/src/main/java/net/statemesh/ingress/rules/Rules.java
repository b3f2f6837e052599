// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.route.RouteRules;
import org.jspecify.annotations.Nullable;

/**
 * The compiled {@link RouteRules} of one route. They survive replica changes, along with their cached state. All event
 * loops share them.
 */
public final class Rules {
    private final RouteRules written;
    private final Gate gate;
    private final HeaderEdit request;
    private final HeaderEdit response;
    private final @Nullable CorsPolicy cors;
    private final @Nullable Passwords passwords;
    private final @Nullable ClientAuthority authority;

    /** Compiles validated rules. {@code place} distinguishes the route from the application's others. */
    public Rules(RouteRules written, String project, String application, String place) {
        this.written = written;
        gate = new Gate(written, project, application, place);
        request = new HeaderEdit(written.requestHeaders());
        response = new HeaderEdit(written.responseHeaders());
        cors = written.cors() == null ? null : new CorsPolicy(written.cors());
        passwords = written.basicAuth().isEmpty() ? null : new Passwords(written.basicAuth());
        authority = written.clientAuthority() == null ? null : new ClientAuthority(written.clientAuthority());
    }

    public RouteRules written() {
        return written;
    }

    public Gate gate() {
        return gate;
    }

    public HeaderEdit request() {
        return request;
    }

    public HeaderEdit response() {
        return response;
    }

    public @Nullable CorsPolicy cors() {
        return cors;
    }

    public @Nullable Passwords passwords() {
        return passwords;
    }

    public @Nullable ClientAuthority authority() {
        return authority;
    }

    /**
     * Whether the rules restrict access, limit traffic or close the route for maintenance, which a client might evade
     * with another spelling of the path.
     */
    public boolean guards() {
        return passwords != null
                || authority != null
                || !written.allowFrom().isEmpty()
                || written.limits() != null
                || Boolean.TRUE.equals(written.maintenance());
    }

    /** Returns the custom error page for a status, or null. */
    public @Nullable String page(int status) {
        Map<String, String> pages = written.pages();
        if (pages.isEmpty() || status < HttpURLConnection.HTTP_BAD_REQUEST) {
            return null;
        }
        boolean isMaintenance =
                status == HttpURLConnection.HTTP_UNAVAILABLE && Boolean.TRUE.equals(written.maintenance());
        return Stream.of(isMaintenance ? RouteRules.MAINTENANCE : "", Integer.toString(status), status / 100 + "xx")
                .map(pages::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
