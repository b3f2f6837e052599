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

/**
 * The kinds of mounts of an application. Every container of a replica gets all of them. {@code MountValidation} checks
 * paths, sizes and conflicts.
 */
public final class Mounts {
    public static final int MAX_OF_A_KIND = 32;

    /** The limit on {@link Shared} mounts, each of which needs a process on its node. */
    public static final int MAX_SHARED = 8;

    /** The total size of an application's files. The files of several releases must fit one ConfigMap. */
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
                    "With a size, the volume APPLICATION-NAME is created if necessary. Without a size, the existing volume NAME is mounted.")
            String name,

            @Required @Size(max = 1024) String path,

            @JsonPropertyDescription("Minimum size, such as 10Gi. A volume can grow while in use, and never shrinks.")
            @Nullable
            Quantity size,

            @Size(max = 253)
            @JsonPropertyDescription("StorageClass of a new volume. Defaults to the zone's default class.")
            @Nullable
            String storageClass,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            @JsonPropertyDescription("If true, the containers cannot change the files.")
            boolean readOnly) {
        /** The name of its PersistentVolumeClaim. */
        public String claim(String application) {
            return size == null ? name : application + "-" + name;
        }
    }

    /** A file system of the project. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Shared(
            @Required
            @Size(min = 1, max = 63)
            @JsonPropertyDescription("Name of the file system. It is created in the zone's storage if necessary.")
            String name,

            @Required @Size(max = 1024) String path,

            @JsonPropertyDescription("If true, the containers cannot change the files.")
            Boolean readOnly) {
        public Shared {
            readOnly = Absent.or(readOnly, false);
        }
    }

    /** A configuration file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record File(
            @Required @Size(max = 1024) String path,

            @JsonPropertyDescription("The content of the file, as text.") @Nullable
            String content,

            @JsonPropertyDescription("The content in Base64, for a file that is not UTF-8 text.") @Nullable
            String base64,

            @Pattern(MODE) @JsonPropertyDescription("File mode as a quoted octal number. Defaults to 0644.") @Nullable
            String mode,

            @JsonPropertyDescription(
                    "If true, changes appear atomically in running replicas, and the directory contains only live files. Otherwise, a change replaces the replicas.")
            Boolean live) {
        public File {
            live = Absent.or(live, false);
        }

        /** Returns the content. Throws IllegalArgumentException for invalid Base64. */
        public byte[] bytes() {
            return base64 != null
                    ? Base64.getDecoder().decode(base64.replaceAll("\\s", ""))
                    : Absent.or(content, "").getBytes(StandardCharsets.UTF_8);
        }

        public String folder() {
            return path.substring(0, Math.max(0, path.lastIndexOf('/')));
        }
    }

    /** A Secret key mounted as a file, which is kept only in memory. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Secret(
            @Required @Size(max = 1024) String path,
            @Required EnvVariable.SecretKey secret,

            @Pattern(MODE)
            @JsonPropertyDescription("File mode as a quoted octal number. Defaults to 0400, which only root can read.")
            @Nullable
            String mode) {}

    /** A directory on the node's disk that is deleted with the replica. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Scratch(
            @Required @Size(max = 1024) String path,

            @Required @JsonPropertyDescription("Size limit. A replica that exceeds it is replaced.")
            Quantity size) {}
}
