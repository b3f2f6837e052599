// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The desired state of a volume, in addition to what its claim specifies. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VolumeSpec(
        @Size(max = MAX_SNAPSHOTS)
        @JsonPropertyDescription(
                "The names of the snapshots. Adding a name takes a snapshot, and removing a name deletes it.")
        List<String> snapshots,

        @JsonPropertyDescription("Enables daily backups.") @Nullable
        Backup backup,

        @JsonPropertyDescription(
                "If true, the data is destroyed as soon as the claim is deleted, instead of after 7 days.")
        Boolean purge) {
    /** The limit on a user's snapshots. One more is reserved for a running backup. */
    public static final int MAX_SNAPSHOTS = 99;

    public VolumeSpec {
        snapshots = Objects.requireNonNullElse(snapshots, List.of());
        purge = Objects.requireNonNullElse(purge, false);
    }

    /** The destination and retention of backups. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Backup(
            @Required
            @Size(max = 1024)
            @JsonPropertyDescription("The backup folder in an S3-compatible store: https://HOST/BUCKET/FOLDER.")
            String url,

            @Min(1) @Max(1000) @Default("7") @JsonPropertyDescription("The number of verified backups to keep.")
            int keep,

            @Size(max = 63) @JsonPropertyDescription("Any text. Changing it starts a backup immediately.")
            String nonce) {
        public Backup {
            nonce = Objects.requireNonNullElse(nonce, "");
        }
    }
}
