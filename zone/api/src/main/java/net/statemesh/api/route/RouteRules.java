// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The rules that the router applies to one entrypoint. All are optional, and {@code RuleValidation} checks which suit
 * each protocol.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RouteRules(
        @Size(max = MAX_ITEMS)
        @JsonPropertyDescription("Client IP addresses or CIDR ranges that are allowed. An empty list allows all.")
        List<String> allowFrom,

        @Nullable TrafficLimits limits,

        @Min(1)
        @Max(MAX_TIMEOUT_SECONDS)
        @JsonPropertyDescription(
                "How long the replica may send nothing. For TCP and UDP, the idle timeout of the connection.")
        @Nullable
        Integer timeoutSeconds,

        @JsonPropertyDescription(
                "CA certificates in PEM form. Clients must present a certificate issued by one of them.")
        @Nullable
        String clientAuthority,

        @Size(max = MAX_ITEMS)
        @JsonPropertyDescription("Users for HTTP basic authentication, in the format of htpasswd -nB.")
        List<String> basicAuth,

        @Nullable HeaderRules requestHeaders,
        @Nullable HeaderRules responseHeaders,
        @Nullable Redirect redirect,

        @Size(min = 1, max = 1024)
        @Pattern("^/")
        @JsonPropertyDescription("Replaces the entrypoint's path in requests to the replica.")
        @Nullable
        String rewritePath,

        @Nullable Cors cors,

        @JsonPropertyDescription("Whether to compress text responses with gzip for clients that accept it.") @Nullable
        Boolean compress,

        @JsonPropertyDescription("Whether to keep each client on one replica with a session cookie.") @Nullable
        Boolean sticky,

        @JsonPropertyDescription("Whether to return 503 for every request.") @Nullable
        Boolean maintenance,

        @JsonPropertyDescription("Custom HTML error pages, keyed by status (404), class (4xx, 5xx) or maintenance.")
        Map<String, String> pages,

        @Min(0) @JsonPropertyDescription("Maximum size of a request body.") @Nullable
        Long maxBodyBytes,

        @Min(1)
        @Max(MAX_AMPLIFICATION)
        @JsonPropertyDescription(
                "For UDP, the maximum ratio of bytes sent to a client to bytes received from it (default: 3).")
        @Nullable
        Integer maxAmplification,

        @JsonProperty("public")
        @JsonPropertyDescription("Whether to ignore the guards of other routes to the same backend.")
        @Nullable
        Boolean publicAccess) {
    public static final int MAX_ITEMS = 64;
    public static final int MAX_TIMEOUT_SECONDS = 604_800;
    public static final int MAX_AMPLIFICATION = 100;
    /** The key in {@link #pages} of the page that is shown during maintenance. */
    public static final String MAINTENANCE = "maintenance";

    public static final RouteRules NONE = new RouteRules(
            List.of(), null, null, null, List.of(), null, null, null, null, null, null, null, null, Map.of(), null,
            null);

    public RouteRules {
        allowFrom = Absent.list(allowFrom);
        basicAuth = Absent.list(basicAuth);
        pages = Absent.map(pages);
    }

    /** Rules that do not set {@code public}. */
    public RouteRules(
            List<String> allowFrom,
            @Nullable TrafficLimits limits,
            @Nullable Integer timeoutSeconds,
            @Nullable String clientAuthority,
            List<String> basicAuth,
            @Nullable HeaderRules requestHeaders,
            @Nullable HeaderRules responseHeaders,
            @Nullable Redirect redirect,
            @Nullable String rewritePath,
            @Nullable Cors cors,
            @Nullable Boolean compress,
            @Nullable Boolean sticky,
            @Nullable Boolean maintenance,
            Map<String, String> pages,
            @Nullable Long maxBodyBytes,
            @Nullable Integer maxAmplification) {
        this(
                allowFrom,
                limits,
                timeoutSeconds,
                clientAuthority,
                basicAuth,
                requestHeaders,
                responseHeaders,
                redirect,
                rewritePath,
                cors,
                compress,
                sticky,
                maintenance,
                pages,
                maxBodyBytes,
                maxAmplification,
                null);
    }

    /** These rules with the address list, the client CAs and the users of {@code other}. */
    public RouteRules withGuardOf(RouteRules other) {
        return withGuard(other.allowFrom, other.clientAuthority, other.basicAuth);
    }

    private RouteRules withGuard(List<String> addresses, @Nullable String authority, List<String> users) {
        return new RouteRules(
                addresses,
                limits,
                timeoutSeconds,
                authority,
                users,
                requestHeaders,
                responseHeaders,
                redirect,
                rewritePath,
                cors,
                compress,
                sticky,
                maintenance,
                pages,
                maxBodyBytes,
                maxAmplification,
                publicAccess);
    }

    /** These rules with each kind of guard that they lack taken from {@code outer}. */
    public RouteRules inheriting(RouteRules outer) {
        return withGuard(
                allowFrom.isEmpty() ? outer.allowFrom : allowFrom,
                clientAuthority == null ? outer.clientAuthority : clientAuthority,
                basicAuth.isEmpty() ? outer.basicAuth : basicAuth);
    }

    /**
     * Whether a route with these rules inherits the access restrictions (guards) of other routes to the same backend. A
     * redirect does not, because it never reaches the backend.
     */
    public boolean inheritsGuards() {
        return redirect == null && !Boolean.TRUE.equals(publicAccess);
    }

    /** Whether clients need a password, a certificate or an allowed address. */
    public boolean restrictsAccess() {
        return !allowFrom.isEmpty() || !basicAuth.isEmpty() || clientAuthority != null;
    }
}
