// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.restore.Snapshots;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.machine.Json;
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
        console.perform(Snapshots.takeOfMachine(machines, name, snapshot, new Waiting(wait.wanted(), wait.timeout())));
        if (wait.wanted()) {
            console.done("took a snapshot; to return to it: statemesh vms restore " + name + " " + snapshot);
        }
        return print(snapshot, Json.object().put("name", name).put("snapshot", snapshot));
    }
}
