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

/** What the owner of a volume wants beyond what its claim says. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VolumeSpec(
        @Size(max = MAX_SNAPSHOTS)
        @JsonPropertyDescription("Names; one that is added is taken, one that is removed is deleted.")
        List<String> snapshots,

        @JsonPropertyDescription("Daily backups; none without it.") @Nullable
        Backup backup,

        @JsonPropertyDescription("true: once it has no claim, its data go at once and for good.")
        Boolean purge) {
    /** A backup needs one more. */
    public static final int MAX_SNAPSHOTS = 99;

    public VolumeSpec {
        snapshots = Objects.requireNonNullElse(snapshots, List.of());
        purge = Objects.requireNonNullElse(purge, false);
    }

    /** Where backups go. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Backup(
            @Required @Size(max = 1024) @JsonPropertyDescription("https://HOST/BUCKET/FOLDER of any S3.")
            String url,

            @Min(1) @Max(1000) @Default("7") @JsonPropertyDescription("How many backups stay.")
            int keep,

            @Size(max = 63) @JsonPropertyDescription("Any text; a change makes a backup now.")
            String nonce) {
        public Backup {
            nonce = Objects.requireNonNullElse(nonce, "");
        }
    }
}
