// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import net.statemesh.api.Quantities;
import org.jspecify.annotations.Nullable;

/** A virtio disk, which is stored as a raw file on a volume of its own. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VmDisk(
        @Required
        @Size(min = 1, max = MAX_NAME_LENGTH)
        @JsonPropertyDescription("The guest sees the disk as /dev/disk/by-id/virtio-NAME.")
        String name,

        @Required
        @JsonPropertyDescription("Size, from 64Mi to 3Ti. A disk can grow while the guest runs, and never shrinks.")
        Quantity size,

        @Size(max = 63)
        @JsonPropertyDescription(
                "Name of the volume, which must start with the machine's name and a hyphen. Defaults to MACHINE-NAME.")
        @Nullable
        String volume,

        @Size(max = 253)
        @JsonPropertyDescription("StorageClass of a new volume. Defaults to the zone's default class.")
        @Nullable
        String storageClass) {
    /** The disk's name is its virtio serial number, which has at most this length. */
    public static final int MAX_NAME_LENGTH = 20;

    public static final String MIN_SIZE = "64Mi";
    public static final String MAX_SIZE = "3Ti";

    private static final long MEBIBYTE = 1 << 20;

    /** Returns the name of the PersistentVolumeClaim. */
    public String claim(String machine) {
        return volume == null ? machine + "-" + name : volume;
    }

    /** Returns the size, rounded up to whole mebibytes. */
    public long sizeBytes() {
        return Math.ceilDiv(Quantities.bytes(size), MEBIBYTE) * MEBIBYTE;
    }

    /** Returns the size of a volume that holds a full disk, the file system's metadata and the UEFI variables. */
    public long volumeBytes() {
        long mebibytes = sizeBytes() / MEBIBYTE;
        return (mebibytes + mebibytes / 32 + 256) * MEBIBYTE;
    }
}
