// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.time.Duration;
import java.util.List;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.MachineDeletion;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vms delete}. */
final class DeleteVm extends VmChange {
    @Option(
            names = "--keep-disks",
            description =
                    "Keep the volumes. Otherwise those that were created for the machine are deleted, and can be restored for 7 days.")
    private boolean keepDisks;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteVm(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        Operation<MachineDeletion.Result> deletion =
                new MachineDeletion(machines).plan(name, keepDisks, wait.wanted() ? wait.timeout() : Duration.ZERO);
        if (!confirmation.given(session, deletion.plan())) {
            return 1;
        }
        MachineDeletion.Result result = deletion.run(console);
        if (wait.wanted() && !result.isGone()) {
            throw VmWatch.timedOut(name, wait.timeout(), List.of("The guest is still shutting down."));
        }
        console.done("deleted  virtual machine " + name);
        return print(name, result.machine().document());
    }
}
