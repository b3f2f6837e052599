// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VmView;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.machines.VmErrors;

/** Takes and deletes snapshots. */
public record Snapshots(ProjectVolumes volumes) {
    private static final String COST =
            "Snapshots are not charged. The data that only they hold counts against the project's storage quota.";

    public Operation<String> take(String volume, String snapshot, Waiting waiting) {
        return take(
                OperationPlan.asking("Take the snapshot?")
                        .changes("The snapshot '" + snapshot + "' holds the volume '" + volume
                                + "' as it would be after a power failure."),
                List.of(volume),
                snapshot,
                waiting);
    }

    public static Operation<String> takeOfMachine(ProjectVms machines, String name, String snapshot, Waiting waiting) {
        VmView machine = machines.find(name);
        if (!machine.status().imported()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT, "The disks of '" + name + "' are not ready yet.", "statemesh vms info " + name);
        }
        if (machines.volumesOf(machine).stream()
                .anyMatch(volume -> volume.takenSnapshots().contains(snapshot))) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "'" + name + "' already has a snapshot '" + snapshot + "'.",
                    "choose another name");
        }
        OperationPlan.Builder plan = OperationPlan.asking("Take the snapshot?")
                .changes("The snapshot '" + snapshot + "' holds each disk of '" + name
                        + "' as it would be after a power failure.");
        if (machine.claims().size() > 1 && machine.status().phase() != VmStatus.Phase.STOPPED) {
            plan.changes(
                    "The disks are captured at slightly different times. If data spans disks, stop the machine first.");
        }
        return new Snapshots(machines.volumes()).take(plan, machine.claims(), snapshot, waiting);
    }

    public Operation<String> delete(String volume, String snapshot) {
        if (!volumes.findOwn(volume).wantedSnapshots().contains(snapshot)) {
            throw new StateMeshException(
                    VolumeErrors.UNKNOWN,
                    "'" + volume + "' has no snapshot '" + snapshot + "'.",
                    "statemesh volumes info " + volume);
        }
        OperationPlan plan = OperationPlan.asking(
                        "Delete the snapshot '" + snapshot + "' of '" + volume + "' permanently?")
                .changes("The snapshot '" + snapshot + "' is erased, and cannot be restored afterwards.")
                .stays("The volume '" + volume
                        + "', its other snapshots, and volumes that were restored from this one keep their data.")
                .build();
        return new Operation<>(plan, listener -> {
            remove(volume, snapshot);
            listener.done("deleted  snapshot " + volume + "/" + snapshot);
            return snapshot;
        });
    }

    /** Checks all volumes before it changes any. The changes are not atomic. */
    private Operation<String> take(OperationPlan.Builder plan, List<String> names, String snapshot, Waiting waiting) {
        ProjectVolumes.validName("SNAPSHOT", snapshot);
        names.forEach(name -> requireFree(volumes.findOwn(name), snapshot));
        return new Operation<>(plan.costs(COST).build(), _ -> {
            names.forEach(name -> volumes.changeSpec(name, (volume, spec) -> {
                requireFree(volume, snapshot);
                Stream.concat(volume.wantedSnapshots().stream(), Stream.of(snapshot))
                        .forEach(spec.putArray("snapshots")::add);
            }));
            if (waiting.isWanted()) {
                names.forEach(name -> awaitTaken(name, snapshot, waiting.timeout()));
            }
            return snapshot;
        });
    }

    private static void requireFree(VolumeView volume, String snapshot) {
        String name = volume.name();
        String remove = "statemesh volumes delete " + name + " --snapshot ";
        if (volume.wantedSnapshots().contains(snapshot)
                || volume.takenSnapshots().contains(snapshot)) {
            throw new StateMeshException(
                    VolumeErrors.IN_USE,
                    "'" + name + "' already has a snapshot '" + snapshot + "'.",
                    "choose another name",
                    remove + snapshot);
        }
        if (volume.wantedSnapshots().size() >= VolumeSpec.MAX_SNAPSHOTS) {
            throw new StateMeshException(
                    VolumeErrors.REFUSED,
                    "'" + name + "' has " + VolumeSpec.MAX_SNAPSHOTS + " snapshots, which is the limit.",
                    remove + volume.wantedSnapshots().getFirst());
        }
    }

    /**
     * Withdraws a request that the zone refuses, so that the snapshot is not taken at some later time. After a timeout,
     * the request stays.
     */
    private void awaitTaken(String name, String snapshot, Duration timeout) {
        VolumeView outcome = volumes.await(
                volumes.find(name).claim(),
                timeout,
                "snapshotted",
                volume -> volume.takenSnapshots().contains(snapshot)
                        || volume.trouble().startsWith(VolumeStatus.cannotTake(snapshot)));
        if (!outcome.takenSnapshots().contains(snapshot)) {
            remove(name, snapshot);
            throw new StateMeshException(
                    VolumeErrors.REFUSED,
                    "The volume '" + name + "' refused the request, because " + outcome.text("/message") + ".",
                    "statemesh volumes info " + name,
                    "statemesh volumes delete " + name + " --snapshot SNAPSHOT");
        }
    }

    private void remove(String name, String snapshot) {
        volumes.changeSpec(
                name,
                (volume, spec) -> volume.wantedSnapshots().stream()
                        .filter(each -> !each.equals(snapshot))
                        .forEach(spec.putArray("snapshots")::add));
    }
}
