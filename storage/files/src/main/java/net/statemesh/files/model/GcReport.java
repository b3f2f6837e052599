// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/**
 * The result of a garbage collection. All sizes are those in the bucket.
 *
 * @param objects the data objects before the run
 * @param waitingObjects unreferenced objects whose grace period has not ended
 * @param deletedObjects in a dry run, the objects that would be deleted
 */
public record GcReport(
        long objects,
        long liveBytes,
        long waitingObjects,
        long waitingBytes,
        long deletedObjects,
        long deletedBytes,
        boolean dryRun) {
    public GcReport plus(GcReport other) {
        return new GcReport(
                objects + other.objects,
                liveBytes + other.liveBytes,
                waitingObjects + other.waitingObjects,
                waitingBytes + other.waitingBytes,
                deletedObjects + other.deletedObjects,
                deletedBytes + other.deletedBytes,
                dryRun);
    }
}
