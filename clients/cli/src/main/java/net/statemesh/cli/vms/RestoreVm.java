// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.restore.MachineRestore;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vms restore}. It creates new volumes and never overwrites the current ones. */
final class RestoreVm extends VmChange {
    @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "Name of the snapshot.")
    private String snapshot = "";

    @Option(
            names = "--as",
            paramLabel = "NEW",
            description = "Create another machine from the snapshot, and leave this one unchanged.")
    private @Nullable String newName;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    RestoreVm(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        MachineRestore restore =
                new MachineRestore(machines, name, snapshot, new Waiting(wait.wanted(), wait.timeout()));
        if (newName != null) {
            return finish(machines, console.perform(restore.as(newName)));
        }
        Operation<VmView> restart = restore.inPlace();
        return confirmation.given(session, restart.plan()) ? finish(machines, restart.run(console)) : 1;
    }
}
