// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

/**
 * A node's statement that it ran a pod. The byte counts are what the pod sent during the interval.
 *
 * @param subject the pod's UID, or {@link #NODE}
 * @param zoneBytes an upper bound for what routers delivered. Bytes near the edge of a billing period count on both
 *     sides.
 */
public record Claim(String subject, long from, long to, long zoneBytes, long regionBytes, long internetBytes)
        implements Interval {
    /** The subject of the claim that the node itself was up, which covers its volume replicas. */
    public static final String NODE = "node";

    /** More than a 100 Gbit/s link carries during one record. */
    public static final long MAX_BYTES = 1L << 43;

    public Claim {
        if (Math.min(zoneBytes, Math.min(regionBytes, internetBytes)) < 0
                || Math.max(zoneBytes, Math.max(regionBytes, internetBytes)) > MAX_BYTES) {
            throw new IllegalArgumentException("a byte count is not between 0 and " + MAX_BYTES);
        }
    }
}
