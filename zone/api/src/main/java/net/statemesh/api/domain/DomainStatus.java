// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.domain;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/**
 * What the master found last.
 *
 * @param provenFor the generated host that DNS names for the domain; routers serve the domain as that one, and none without
 * @param missing each record that has to be made, changed or removed, as a sentence
 * @param certificateUntil RFC 3339
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record DomainStatus(
        @Required Stage phase,
        @Nullable String provenFor,
        List<String> missing,
        @Nullable String message,
        @Nullable String certificateUntil,
        @Nullable Long observedGeneration) {
    public DomainStatus {
        missing = Absent.list(missing);
    }

    /** How far a domain has come. */
    public enum Stage {
        /** For its owner: see {@code missing} and {@code message}. */
        @JsonProperty("Waiting")
        WAITING,
        @JsonProperty("Certifying")
        CERTIFYING,
        @JsonProperty("Serving")
        SERVING
    }
}
