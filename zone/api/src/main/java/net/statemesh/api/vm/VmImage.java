// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The source of a root disk, in qcow2 or raw format. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VmImage(
        @Required
        @Size(min = 1, max = 2048)
        @JsonPropertyDescription(
                "The built-in guest 'tiny', an HTTP or HTTPS URL, or a container image that has the disk in /disk.")
        String source,

        @Size(max = 135)
        @JsonPropertyDescription(
                "Checksum of the disk file, as sha256:HEX or sha512:HEX. A plain HTTP URL requires it.")
        @Nullable
        String checksum,

        @Size(max = 253) @JsonPropertyDescription("Name of a Secret with the credentials for the registry.") @Nullable
        String pullSecret) {
    public static final String TINY = "tiny";

    /** The limit for the image file. The disk in it can be larger. */
    public static final long MAX_FILE_BYTES = 10L << 30;

    public Origin origin() {
        if (source.equals(TINY)) {
            return Origin.BUILT_IN;
        }
        return source.contains("://") ? Origin.URL : Origin.REGISTRY;
    }

    /** Where an image comes from. */
    public enum Origin {
        BUILT_IN,
        URL,
        REGISTRY
    }
}
