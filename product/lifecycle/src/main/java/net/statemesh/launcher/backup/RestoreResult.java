// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.util.List;

/**
 * What a restore did.
 *
 * @param volumesWithoutData volumes of the backup that have no replica in the zone's folder
 * @param newChain whether the next {@code up} starts a new chain
 * @param replacedStore the folder that now holds the previous API store; empty if there was none
 * @param newerVolumes volumes with replicas in the zone's folder that were created after the backup
 */
public record RestoreResult(
        String zone,
        String createdAt,
        boolean images,
        List<String> volumesWithoutData,
        boolean newChain,
        String replacedStore,
        List<String> newerVolumes,
        EndedAccess endedAccess) {}
