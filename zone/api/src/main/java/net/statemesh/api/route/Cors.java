// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** Which other sites' pages may use the entrypoint. The router answers their preflight requests. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Cors(
        @Required
        @Size(min = 1, max = RouteRules.MAX_ITEMS)
        @JsonPropertyDescription("https://shop.example, https://*.shop.example, or * for all.")
        List<String> origins,

        @Size(max = RouteRules.MAX_ITEMS) @JsonPropertyDescription("None: all.")
        List<String> methods,

        @Size(max = RouteRules.MAX_ITEMS) @JsonPropertyDescription("That pages may send; none: all.")
        List<String> headers,

        @Size(max = RouteRules.MAX_ITEMS) @JsonPropertyDescription("That pages may read.")
        List<String> exposeHeaders,

        @JsonPropertyDescription("true: pages may send cookies and passwords.") @Nullable
        Boolean credentials) {
    public Cors {
        origins = Absent.list(origins);
        methods = Absent.list(methods);
        headers = Absent.list(headers);
        exposeHeaders = Absent.list(exposeHeaders);
    }
}
