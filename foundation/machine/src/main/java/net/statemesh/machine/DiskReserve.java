// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

/** The free disk space that customers cannot take. It is capped, so that a large and mostly full disk stays usable. */
public final class DiskReserve {
    /** The reserve of a local zone, which shares its disk with everything else on the host. */
    public static final long MIN_BYTES = 2L << 30;

    /** With fewer free inodes, the kubelet evicts pods. */
    public static final int NODE_INODES_PERCENT = 5;

    private static final long MAX_CONTROL_BYTES = 8L << 30;
    private static final long MAX_NODE_BYTES = 20L << 30;
    private static final int DIVISOR = 10;

    private DiskReserve() {}

    /** With less free space, a control machine accepts and copies no images of projects. */
    public static long ofControlMachine(long diskBytes) {
        return Math.clamp(diskBytes / DIVISOR, MIN_BYTES, MAX_CONTROL_BYTES);
    }

    /** With less free space, the kubelet evicts pods. Volume placement does not count this space. */
    public static long ofNode(long diskBytes, boolean sharesKernel) {
        return sharesKernel ? MIN_BYTES : Math.clamp(diskBytes / DIVISOR, MIN_BYTES, MAX_NODE_BYTES);
    }
}
