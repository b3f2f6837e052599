// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** What the containers of a replica find beside their images. All of them find all of it. */
public final class Mounts {
    public static final int MAX_OF_A_KIND = 32;

    /** Of all files of an application together; those of several releases have to fit into one ConfigMap. */
    public static final int MAX_FILES_BYTES = 256 << 10;

    private static final String MODE = "^0?[0-7]{3}$";

    private Mounts() {}

    /** Storage that outlives the replica, its node and the application. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Volume(
            @Required
            @Size(min = 1, max = 63)
            @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
            @JsonPropertyDescription(
                    "With a size, the volume APPLICATION-NAME, which is made where it is missing; without, the volume NAME that is there.")
            String name,

            @Required @Size(max = 1024) String path,

            @JsonPropertyDescription("At least so large, for example 10Gi; it grows in use, and never shrinks.")
            @Nullable
            Quantity size,

            @Size(max = 253)
            @JsonPropertyDescription("StorageClass of a new volume; without it the zone's default.")
            @Nullable
            String storageClass) {
        /** The name of its PersistentVolumeClaim. */
        public String claim(String application) {
            return size == null ? name : application + "-" + name;
        }
    }

    /** A file of configuration. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record File(
            @Required @Size(max = 1024) String path,

            @JsonPropertyDescription("The file as text.") @Nullable
            String content,

            @JsonPropertyDescription("Or its bytes, where they are not UTF-8.") @Nullable
            String base64,

            @Pattern(MODE) @JsonPropertyDescription("Octal, in quotes; 0644 without it.") @Nullable
            String mode,

            @JsonPropertyDescription(
                    "true: a change appears in running replicas, all files of the folder at once, and the folder holds nothing else. Otherwise a change replaces the replicas.")
            Boolean live) {
        public File {
            live = Absent.or(live, false);
        }

        /** IllegalArgumentException for what is no Base64. */
        public byte[] bytes() {
            return base64 != null
                    ? Base64.getDecoder().decode(base64.replaceAll("\\s", ""))
                    : Absent.or(content, "").getBytes(StandardCharsets.UTF_8);
        }

        public String folder() {
            return path.substring(0, Math.max(0, path.lastIndexOf('/')));
        }
    }

    /** A key of a Secret as a file, which lies in memory only. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Secret(
            @Required @Size(max = 1024) String path,
            @Required EnvVariable.SecretKey secret,

            @Pattern(MODE)
            @JsonPropertyDescription("Octal, in quotes; 0400 without it, which only root can read.")
            @Nullable
            String mode) {}

    /** A folder on the node's disk that ends with the replica. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Scratch(
            @Required @Size(max = 1024) String path,

            @Required @JsonPropertyDescription("A replica that puts more there is replaced.")
            Quantity size) {}
}
