// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.backup.ControlBackup;
import net.statemesh.launcher.control.ControlJoin;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh zone join FILE}. */
@Command(
        description = {
            "Add this machine to the control machines of a running zone. With three of them, the zone tolerates the loss of one.",
            "A control machine holds all keys of the zone. Operators add their machines with 'statemesh node join' instead."
        },
        footer = {"", "Example:", "  sudo statemesh zone join zone.age --address 203.0.113.11"},
        mixinStandardHelpOptions = true)
public final class ZoneJoinCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            description = "A backup of a control machine, which supplies the zone's keys and addresses.")
    private Path file = Path.of("");

    @Mixin
    private final ControlAddressOptions self = new ControlAddressOptions();

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    private final ControlOptions control = new ControlOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ZoneJoinCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        ZoneFolder folder = ControlOptions.folder(session, command);
        ControlJoin join = new ControlJoin(self.address, self.behindNat, self.name(), control.setup(session));
        ControlBackup backups = new ControlBackup(
                passphrase.known(session.environment()), join.setup().plane());
        try (Closeable _ = ControlLock.take(folder)) {
            ControlMachine machine = backups.unpack(file, folder, backup -> join.run(folder, backup));
            int count = machine.record().members().size();
            ControlOptions.conclude(
                    session,
                    output,
                    machine,
                    List.of("The zone has " + count + " control machines. "
                            + (count == 2
                                    ? "The loss of either one stops its API, so add a third."
                                    : "It tolerates the loss of " + (count - 1) / 2 + ".")));
        }
        return 0;
    }
}
