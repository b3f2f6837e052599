// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.volumes.VolumeSnapshots;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
import picocli.CommandLine.Parameters;

/** {@code vms snapshot}. */
final class SnapshotVm extends VmChange {
    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SNAPSHOT",
            description = "Name of the snapshot (default: the current date and time).")
    private String snapshot = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
            .withZone(ZoneOffset.UTC)
            .format(Instant.now());

    SnapshotVm(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        VmView machine = machines.find(name);
        if (!machine.status().imported()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT, "The disks of '" + name + "' are not ready yet.", "statemesh vms info " + name);
        }
        if (machines.volumesOf(machine).stream()
                .anyMatch(volume -> VolumeSnapshots.of(volume).contains(snapshot))) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "'" + name + "' already has a snapshot '" + snapshot + "'.",
                    "choose another name");
        }
        if (machine.claims().size() > 1 && machine.status().phase() != VmStatus.Phase.STOPPED) {
            console.progress(
                    "  warning: the disks are captured at slightly different times. If data spans disks, stop the machine first.");
        }
        VolumeSnapshots snapshots = new VolumeSnapshots(machines.volumes());
        snapshots.request(machine.claims(), snapshot);
        if (wait.wanted()) {
            machine.claims().forEach(claim -> snapshots.awaitTaken(claim, snapshot, wait.timeout()));
            console.done("took a snapshot; to return to it: statemesh vms restore " + name + " " + snapshot);
        }
        return print(snapshot, Json.object().put("name", name).put("snapshot", snapshot));
    }
}
