// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.domain;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** The result of the master's last check of a domain. Routers serve a domain only while {@code provenFor} is set. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record DomainStatus(
        @JsonPropertyDescription(
                "Waiting: the owner must act. Certifying: a certificate is being ordered. Serving: the domain is in use.")
        @Required
        Stage phase,

        @JsonPropertyDescription(
                "Set while the domain is verified: the generated host of the application, or the project's verification host if there is no application.")
        @Nullable
        String provenFor,

        @JsonPropertyDescription("DNS records to add, change or remove.")
        List<String> missing,

        @JsonPropertyDescription("Why the domain is not serving, or why the last certificate order failed.") @Nullable
        String message,

        @JsonPropertyDescription("Expiry of the public certificate (RFC 3339).") @Nullable
        String certificateUntil,

        @JsonPropertyDescription("The metadata.generation that this status describes.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription("When a failed certificate order is retried (RFC 3339).") @Nullable
        String nextAttempt) {
    public DomainStatus {
        missing = Absent.list(missing);
    }

    /** A status without a pending retry. */
    public DomainStatus(
            Stage phase,
            @Nullable String provenFor,
            List<String> missing,
            @Nullable String message,
            @Nullable String certificateUntil,
            @Nullable Long observedGeneration) {
        this(phase, provenFor, missing, message, certificateUntil, observedGeneration, null);
    }

    /** The phase of a domain. */
    public enum Stage {
        /** The owner must act: see {@code missing} and {@code message}. */
        @JsonProperty("Waiting")
        WAITING,
        @JsonProperty("Certifying")
        CERTIFYING,
        @JsonProperty("Serving")
        SERVING
    }
}
