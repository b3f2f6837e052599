// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.cli.client.ApiPaths;

/** Snapshots for commands that work on several volumes at once. */
public record VolumeSnapshots(ProjectVolumes volumes) {
    public static List<String> of(VolumeView volume) {
        return volume.takenSnapshots();
    }

    /** Checks all volumes before it changes any. The changes are not atomic. */
    public void request(List<String> names, String snapshot) {
        names.forEach(name -> TakeSnapshot.add(volumes.findOwn(name), snapshot, JsonNodeFactory.instance.objectNode()));
        names.forEach(name -> volumes.changeSpec(name, (volume, spec) -> TakeSnapshot.add(volume, snapshot, spec)));
    }

    /**
     * Withdraws a request that the zone refuses, so that the snapshot is not taken at some later time. After a timeout,
     * the request stays.
     */
    public void awaitTaken(String name, String snapshot, Duration timeout) {
        VolumeView outcome = volumes.await(
                volumes.find(name).claim(),
                timeout,
                "snapshotted",
                volume -> of(volume).contains(snapshot)
                        || volume.trouble().startsWith(VolumeStatus.cannotTake(snapshot)));
        if (!of(outcome).contains(snapshot)) {
            remove(name, snapshot);
            throw new StateMeshException(
                    VolumeErrors.REFUSED,
                    "The volume '" + name + "' refused the request, because " + outcome.text("/message") + ".",
                    "statemesh volumes info " + name,
                    "statemesh volumes delete " + name + " --snapshot SNAPSHOT");
        }
    }

    void remove(String name, String snapshot) {
        volumes.changeSpec(
                name,
                (volume, spec) -> volume.wantedSnapshots().stream()
                        .filter(each -> !each.equals(snapshot))
                        .forEach(spec.putArray("snapshots")::add));
    }

    /** Creates a volume for an application from a snapshot. It can be mounted while its data is being copied. */
    public void restore(VolumeView source, String snapshot, String name, String application) {
        ObjectNode claim = RestoreVolume.claim(volumes, name, source.sizeBytes(), source.storageClass());
        claim.withObject("/metadata/annotations").put(VolumeNames.SOURCE, source.id() + "#" + snapshot);
        claim.withObject("/metadata/labels").put(Labels.APPLICATION, application);
        volumes.api().create(ApiPaths.claims(volumes.project()), claim);
    }
}
