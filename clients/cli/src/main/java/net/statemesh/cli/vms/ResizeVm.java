// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.util.List;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.KeptDisks;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmCost;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code vms resize}. */
@Command(footer = {"", "A disk grows while the guest runs. Any other change restarts a running guest."})
final class ResizeVm extends VmChange {
    @Mixin
    private final SizeFlags sizes = new SizeFlags();

    ResizeVm(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        if (sizes.isEmpty()) {
            throw VmErrors.of(CliErrors.USAGE, "At least one of --cpus, --memory, --disk and --volume is required.");
        }
        KeptDisks kept = machines.keptDisks(name, sizes.volumes(), console);
        return finish(machines, machines.change(name, (current, spec) -> {
            sizes.applyTo(spec);
            kept.attach(spec, current.spec().disks().size());
            VmSpec wanted = Json.standard().convertValue(spec, VmSpec.class);
            machines.validate(name, wanted);
            List<VmDisk> disks = current.spec().disks();
            for (int i = 0; i < disks.size(); i++) {
                VmDisk disk = wanted.disks().get(i);
                if (disk.sizeBytes() < disks.get(i).sizeBytes()) {
                    throw VmErrors.of(
                            VmErrors.INVALID,
                            "The disk '" + disk.name() + "' has " + disks.get(i).size() + " and cannot shrink to "
                                    + disk.size() + ".");
                }
            }
            new VmCost(machines, console).admitChange(current.spec(), wanted);
        }));
    }
}
