// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** What the router does to the traffic of one entrypoint. All is optional; {@code RuleValidation} says what fits which protocol. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RouteRules(
        @Size(max = MAX_ITEMS) @JsonPropertyDescription("Addresses or ranges of clients that are let in; none: all.")
        List<String> allowFrom,

        @Nullable TrafficLimits limits,

        @Min(1)
        @Max(MAX_TIMEOUT_SECONDS)
        @JsonPropertyDescription("How long the replica may be silent; for TCP and UDP, how long both sides may.")
        @Nullable
        Integer timeoutSeconds,

        @JsonPropertyDescription("Certificates, PEM, of authorities of which clients need a certificate.") @Nullable
        String clientAuthority,

        @Size(max = MAX_ITEMS) @JsonPropertyDescription("Users that are let in, as htpasswd -nB writes them.")
        List<String> basicAuth,

        @Nullable HeaderRules requestHeaders,
        @Nullable HeaderRules responseHeaders,
        @Nullable Redirect redirect,

        @Size(min = 1, max = 1024)
        @Pattern("^/")
        @JsonPropertyDescription("Replicas see this in place of the entrypoint's path.")
        @Nullable
        String rewritePath,

        @Nullable Cors cors,

        @JsonPropertyDescription("true: text is sent with gzip to clients that accept it.") @Nullable
        Boolean compress,

        @JsonPropertyDescription("true: a cookie keeps each visitor with one replica.") @Nullable
        Boolean sticky,

        @JsonPropertyDescription("true: every request is answered with 503.") @Nullable
        Boolean maintenance,

        @JsonPropertyDescription("HTML for errors, by status (404), class (4xx, 5xx), or maintenance.")
        Map<String, String> pages,

        @Min(0) @JsonPropertyDescription("Largest body of a request.") @Nullable
        Long maxBodyBytes,

        @Min(1)
        @Max(MAX_AMPLIFICATION)
        @JsonPropertyDescription("UDP: a client gets at most so many times the bytes that it has sent; absent: 3.")
        @Nullable
        Integer maxAmplification) {
    public static final int MAX_ITEMS = 64;
    public static final int MAX_TIMEOUT_SECONDS = 604_800;
    public static final int MAX_AMPLIFICATION = 100;
    /** Key of {@link #pages}. */
    public static final String MAINTENANCE = "maintenance";

    public RouteRules {
        allowFrom = Absent.list(allowFrom);
        basicAuth = Absent.list(basicAuth);
        pages = Absent.map(pages);
    }
}
