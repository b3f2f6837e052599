// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.io.IOException;
import java.util.List;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.Geometry;

/**
 * The size, replica count and disk type that a claim and its class request. Unsupported requests cause an IOException.
 */
record ClaimTerms(long sizeBytes, int copies, boolean fast) {
    private static final List<String> MODES = List.of("ReadWriteOnce", "ReadWriteOncePod");

    static ClaimTerms of(PersistentVolumeClaim claim, StorageClass storageClass) throws IOException {
        PersistentVolumeClaimSpec spec = claim.getSpec();
        require(
                MODES.containsAll(spec.getAccessModes()),
                "spec.accessModes",
                spec.getAccessModes(),
                String.join(" or ", MODES) + ": one node at a time writes a volume");
        require(!"Block".equals(spec.getVolumeMode()), "spec.volumeMode", "Block", "Filesystem");
        require(
                spec.getDataSource() == null && spec.getDataSourceRef() == null,
                "spec.dataSource",
                "set",
                "none: use statemesh volumes restore");
        String copies = storageClass.getParameters().getOrDefault("copies", "3");
        String disks = storageClass.getParameters().getOrDefault("disks", "any");
        require(List.of("2", "3").contains(copies), "the parameter 'copies' of its class", copies, "2 or 3");
        require(List.of("any", "fast").contains(disks), "the parameter 'disks' of its class", disks, "any or fast");
        return new ClaimTerms(sizeOf(claim), Integer.parseInt(copies), disks.equals("fast"));
    }

    /** Returns the size in bytes, rounded up to the minimum and to whole extents. */
    static long sizeOf(PersistentVolumeClaim claim) throws IOException {
        Quantity request = claim.getSpec().getResources().getRequests().get("storage");
        String instead = claim.getMetadata().getAnnotations().getOrDefault(VolumeNames.SIZE_INSTEAD, "");
        String prefix = request + "=";
        long bytes = Quantities.bytes(request);
        // The override can only lower the size, because quotas count the request.
        return rounded(
                instead.startsWith(prefix)
                        ? Math.min(bytes, Quantities.bytes(new Quantity(instead.substring(prefix.length()))))
                        : bytes);
    }

    static long rounded(long bytes) throws IOException {
        require(
                bytes <= VolumeState.MAX_BYTES,
                "its size",
                Quantities.ofBytes(bytes),
                "up to " + Quantities.ofBytes(VolumeState.MAX_BYTES));
        return (long) Geometry.STANDARD.extentsIn(Math.max(bytes, VolumeNames.MIN_BYTES))
                * Geometry.STANDARD.extentBytes();
    }

    private static void require(boolean holds, String field, Object value, String accepted) throws IOException {
        if (!holds) {
            throw new IOException(field + " is '" + value + "': the accepted value is " + accepted);
        }
    }
}
