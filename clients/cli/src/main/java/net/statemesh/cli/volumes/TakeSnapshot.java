// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.operation.restore.Snapshots;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVolumes;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code volumes snapshot}. */
final class TakeSnapshot extends VolumeVerb {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the volume.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SNAPSHOT",
            description = "Name of the snapshot (default: the current date and time).")
    private String snapshot = TIME.format(Instant.now());

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    TakeSnapshot(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        console.perform(new Snapshots(volumes).take(name, snapshot, new Waiting(wait.wanted(), wait.timeout())));
        if (wait.wanted()) {
            console.done("took a snapshot of " + name + "; to restore it: statemesh volumes restore NEW --snapshot "
                    + name + "/" + snapshot);
        }
        if (output.format().isDocument()) {
            output.print(console, snapshot, () -> volumes.find(name).document().put("snapshot", snapshot));
        } else {
            console.result(snapshot);
        }
    }
}
