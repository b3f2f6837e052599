// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import java.util.List;
import net.statemesh.api.Quantities;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.price.ServiceSizes;
import net.statemesh.api.volume.VolumeNames;

/** Decides the size of an object server's volume. It grows before it is full, because a resize takes time. */
public final class VolumeGrowth {
    public static final long INITIAL_BYTES = ServiceSizes.OBJECT_VOLUME_BYTES;

    /** Sizes are multiples of this. */
    public static final long STEP_BYTES = 256L << 20;

    /** S3 accepts no larger object or part in one request. */
    static final long MAX_WRITE_BYTES = 5L << 30;

    /** Reserved space costs money, so a large volume keeps less than a quarter free. */
    private static final long MAX_HEADROOM_BYTES = 32L << 30;

    private VolumeGrowth() {}

    /** Whether the free space is below the headroom, or below what a waiting write needs. */
    public static boolean isShort(ServerReport report) {
        return report.freeBytes() < Math.max(report.wantedBytes(), headroom(report.capacityBytes()));
    }

    /**
     * Returns the size to request, to which the caller applies {@link #limitBytes}. It depends on the used space and
     * not on the last request, so it stays the same while a resize is under way.
     *
     * @param provisionedBytes the claim's capacity, which bounds what a false report can cause
     */
    public static long wantedBytes(ServerReport report, long provisionedBytes) {
        if (!isShort(report)) {
            return provisionedBytes;
        }
        long usedBytes = Math.clamp(report.capacityBytes() - report.freeBytes(), 0, provisionedBytes);
        long neededBytes = usedBytes + Math.clamp(report.wantedBytes(), 0, MAX_WRITE_BYTES);
        long bytes = neededBytes + 2 * headroom(neededBytes) + 2 * STEP_BYTES;
        return Math.max(
                provisionedBytes, Math.min(Math.ceilDiv(bytes, STEP_BYTES) * STEP_BYTES, VolumeNames.MAX_BYTES));
    }

    /**
     * Returns the largest size that the buckets justify. The node that runs the server reports the used space and earns
     * money for it, so quotas must bound the volume whatever it reports. The factor leaves space for metadata and for
     * the headroom.
     */
    public static long limitBytes(List<BucketSpec> buckets) {
        long quotaBytes = buckets.stream()
                .mapToLong(spec -> spec.quota() == null
                        ? VolumeNames.MAX_BYTES
                        : Math.clamp(Quantities.bytes(spec.quota()), 0, VolumeNames.MAX_BYTES))
                .sum();
        return Math.min(Math.ceilDiv(2 * quotaBytes, STEP_BYTES) * STEP_BYTES + INITIAL_BYTES, VolumeNames.MAX_BYTES);
    }

    private static long headroom(long bytes) {
        return Math.min(bytes / 4, MAX_HEADROOM_BYTES);
    }
}
