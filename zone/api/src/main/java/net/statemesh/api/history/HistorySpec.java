// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.history;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entries of one subject, ordered by their latest occurrence. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HistorySpec(
        @JsonPropertyDescription("Kind of the subject, such as Application, Node or Project.") @Required
        String kind,

        @JsonPropertyDescription("Name of the subject.") @Required
        String name,

        @JsonPropertyDescription("The events, oldest first.")
        List<HistoryEntry> entries,

        @JsonPropertyDescription("Time up to which all Events were merged into entries or dropped, in RFC 3339.")
        @Nullable
        String foldedUntil,

        @JsonPropertyDescription("Number of events that were dropped because the history was full.")
        Integer forgotten) {
    public HistorySpec {
        entries = List.copyOf(Objects.requireNonNullElse(entries, List.of()));
        forgotten = Objects.requireNonNullElse(forgotten, 0);
    }

    /** Creates an empty history. */
    public static HistorySpec of(String kind, String name) {
        return new HistorySpec(kind, name, List.of(), null, 0);
    }
}
