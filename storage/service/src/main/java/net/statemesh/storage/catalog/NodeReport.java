// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;

/**
 * What a node tells every voter twice a second. None of it is kept in the log.
 *
 * @param copies by volume, the bytes that its copy takes
 * @param failing volumes whose copy here fails
 * @param heads by volume
 * @param filesBytes by volume, how much of its file system is used, where that is mounted here
 * @param emptyLog whether it is a voter that has nothing of the catalog
 * @param failedMounts by volume, why its mount on this node has failed
 * @param unrecovered by volume, its entry in a lost catalog, until the current catalog has the volume
 * @param snapshotBytes by volume, the data that only its snapshots need
 */
public record NodeReport(
        String address,
        long freeBytes,
        long syncMicros,
        Map<String, Long> copies,
        Set<String> failing,
        Map<String, HeadStatus> heads,
        Map<String, Long> filesBytes,
        boolean emptyLog,
        Map<String, String> failedMounts,
        Map<String, VolumeState> unrecovered,
        Map<String, Long> snapshotBytes) {
    public NodeReport {
        Objects.requireNonNull(address);
        copies = Map.copyOf(copies);
        failing = Set.copyOf(failing);
        heads = Map.copyOf(heads);
        filesBytes = Map.copyOf(filesBytes);
        failedMounts = failedMounts == null ? Map.of() : Map.copyOf(failedMounts); // earlier versions send none
        unrecovered = unrecovered == null ? Map.of() : Map.copyOf(unrecovered);
        snapshotBytes = snapshotBytes == null ? Map.of() : Map.copyOf(snapshotBytes);
    }

    /** The report of a node that knows no lost catalog and has no snapshots. */
    public NodeReport(
            String address,
            long freeBytes,
            long syncMicros,
            Map<String, Long> copies,
            Set<String> failing,
            Map<String, HeadStatus> heads,
            Map<String, Long> filesBytes,
            boolean emptyLog,
            Map<String, String> failedMounts) {
        this(
                address,
                freeBytes,
                syncMicros,
                copies,
                failing,
                heads,
                filesBytes,
                emptyLog,
                failedMounts,
                Map.of(),
                Map.of());
    }

    /** The report of a node on which no mount has failed. */
    public NodeReport(
            String address,
            long freeBytes,
            long syncMicros,
            Map<String, Long> copies,
            Set<String> failing,
            Map<String, HeadStatus> heads,
            Map<String, Long> filesBytes,
            boolean emptyLog) {
        this(address, freeBytes, syncMicros, copies, failing, heads, filesBytes, emptyLog, Map.of());
    }
}
