// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.history;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One event in a history, possibly repeated. Its reason is the Event's, which need not be in
 * {@link net.statemesh.api.Reason}. In an audit trail, it is a verb.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HistoryEntry(
        @JsonPropertyDescription("Time of the first occurrence, in RFC 3339.") @Required
        String first,

        @JsonPropertyDescription("Time of the latest occurrence, in RFC 3339.") @Required
        String last,

        @JsonPropertyDescription("Number of occurrences.") Integer count,

        @JsonPropertyDescription("Whether the Event was a warning.")
        Boolean warning,

        @JsonPropertyDescription("Machine-readable reason.") @Required
        String reason,

        @JsonPropertyDescription("User or component that caused it.")
        String actor,

        @JsonPropertyDescription("Name of the affected object: the subject or one of its replicas.")
        String about,

        @JsonPropertyDescription("Human-readable description.")
        String message,

        @JsonPropertyDescription("UID of the Event. It is absent if several Events were merged.") @Nullable
        String event) {
    public HistoryEntry {
        count = Objects.requireNonNullElse(count, 1);
        warning = Objects.requireNonNullElse(warning, Boolean.FALSE);
        actor = Objects.requireNonNullElse(actor, "");
        about = Objects.requireNonNullElse(about, "");
        message = Objects.requireNonNullElse(message, "");
    }
}
