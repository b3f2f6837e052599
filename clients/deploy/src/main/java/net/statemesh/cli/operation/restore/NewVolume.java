// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;

/**
 * The volume that a restore creates. The zone gives it the size of its source.
 *
 * @param claim as it is going to be created
 */
record NewVolume(ProjectVolumes volumes, ObjectNode claim) {
    /**
     * Throws if the name is taken.
     *
     * @param source see {@link VolumeNames#SOURCE}
     * @param bytes the size of the source, or 0 if it is unknown
     */
    static NewVolume of(ProjectVolumes volumes, String name, String source, long bytes, String storageClass) {
        ObjectNode claim = volumes.newClaim(
                ProjectVolumes.validName("NAME", name), Math.max(bytes, VolumeNames.MIN_BYTES), storageClass);
        claim.withObject("/metadata/annotations").put(VolumeNames.SOURCE, source);
        return new NewVolume(volumes, claim);
    }

    static NewVolume ofSnapshot(
            ProjectVolumes volumes, String name, VolumeView source, String snapshot, String storageClass) {
        return of(
                volumes,
                name,
                source.id() + "#" + snapshot,
                source.sizeBytes(),
                storageClass.isEmpty() ? source.storageClass() : storageClass);
    }

    String name() {
        return claim.at("/metadata/name").asText();
    }

    List<StorePart> parts() {
        return StorePart.of(claim);
    }

    /** What a volume of this size is charged for. */
    static List<StorePart> parts(String name, long bytes) {
        ObjectNode claim = TokenAccounts.object("v1", "PersistentVolumeClaim", name);
        claim.withObject("/spec/resources/requests")
                .put("storage", Quantities.ofBytes(bytes).toString());
        return StorePart.of(claim);
    }

    JsonNode create() {
        return volumes.api().create(ApiPaths.claims(volumes.project()), claim);
    }

    /** Purges the volume if the zone refuses the restore, as for a lack of disk space. After a timeout, it stays. */
    static void awaitStart(ProjectVolumes volumes, JsonNode claim, Duration timeout, DeployListener listener) {
        String storageClass = claim.at("/spec/storageClassName").asText();
        List<String> suspicion = storageClass.isEmpty()
                ? List.of()
                : List.of("check that '" + storageClass + "' is one of StateMesh's storage classes");
        VolumeView started = volumes.watch(
                        claim,
                        timeout,
                        volume -> !volume.phase().equals("Pending")
                                || !volume.trouble().isEmpty())
                .orElseThrow(() -> ProjectVolumes.timedOut(claim, timeout, "created", suspicion));
        if (started.phase().equals("Pending")) {
            volumes.delete(started, true);
            throw new StateMeshException(
                    VolumeErrors.REFUSED, "'" + started.name() + "' cannot be restored: " + started.trouble() + ".");
        }
        listener.progress("restoring " + started.name() + " from "
                + started.text("/restore/source").replaceFirst(".*#", "") + "; applications can already use it");
        if (!started.text("/restore/warning").isEmpty()) {
            listener.progress("  ! " + started.text("/restore/warning") + ".");
        }
    }
}
