// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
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
        volumes.changeSpec(name, (volume, spec) -> add(volume, snapshot, spec));
        if (wait.wanted()) {
            new VolumeSnapshots(volumes).awaitTaken(name, snapshot, wait.timeout());
            console.done("took a snapshot of " + name + "; to restore it: statemesh volumes restore NEW --snapshot "
                    + name + "/" + snapshot);
        }
        if (output.format().isDocument()) {
            output.print(console, snapshot, () -> volumes.find(name).document().put("snapshot", snapshot));
        } else {
            console.result(snapshot);
        }
    }

    /** Adds a snapshot to a patch of the volume's spec. */
    static void add(VolumeView volume, String snapshot, ObjectNode spec) {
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
        Stream.concat(volume.wantedSnapshots().stream(), Stream.of(label("SNAPSHOT", snapshot)))
                .forEach(spec.putArray("snapshots")::add);
    }
}
