// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import net.statemesh.machines.VmErrors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that changes one virtual machine and prints the result. */
abstract class VmChange extends VmVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the virtual machine.")
    String name = "";

    @Mixin
    final WaitOptions wait = new WaitOptions();

    @Mixin
    final OutputOption output = new OutputOption();

    VmChange(Session session) {
        super(session);
    }

    /**
     * Prints the machine. Unless {@code --no-wait} is given, it first waits until the machine is running or stopped, as
     * its spec says, and throws if it fails or is paused.
     */
    final int finish(ProjectVms machines, VmView changed) {
        VmView machine = changed;
        if (wait.wanted()) {
            Console console = session.console();
            machine = new VmWatch(machines, console).await(changed.name(), wait.timeout());
            boolean isPaused = machine.status().phase() == VmStatus.Phase.STOPPED
                    && !machine.spec().stopped();
            if (isPaused || machine.status().phase() == VmStatus.Phase.FAILED) {
                throw failure(machines, machine);
            }
            if (machine.status().phase() == VmStatus.Phase.RUNNING) {
                console.done(
                        machine.name() + " is running on " + machine.status().node()
                                + (machine.status().emulated()
                                        ? " in software emulation, which is much slower than KVM"
                                        : " with KVM"));
                machine.status().urls().forEach(console::done);
            } else {
                console.done(machine.name() + " is stopped"
                        + (machine.status().message() == null
                                ? ""
                                : ". " + machine.status().message()));
            }
        }
        return print(machine.name(), machine.document());
    }

    StateMeshException failure(ProjectVms machines, VmView machine) {
        return new StateMeshException(
                VmErrors.FAILED,
                "The virtual machine '" + machine.name() + "' cannot start.",
                machine.state().lines().toList(),
                List.of("statemesh explain " + machine.name(), "statemesh logs " + machine.name()));
    }

    final int print(String resultName, JsonNode document) {
        output.print(session.console(), resultName, () -> document);
        return 0;
    }
}
