// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import java.util.List;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.operation.DeployListener;

/** Refuses a change of a virtual machine that the project's quota or spend limit does not cover, and warns if its funds do not. */
public record VmCost(ProjectVms machines, DeployListener listener) {
    /** The disks in {@code kept} exist, and so are charged already. */
    public void admitNew(VmSpec spec, List<VmDisk> kept) {
        admit(application(spec, kept, true), spec);
    }

    public void admitChange(VmSpec before, VmSpec after) {
        admit(application(before, before.disks(), before.stopped()), after);
    }

    private void admit(ApplicationSpec before, VmSpec after) {
        new Expenses(machines.api(), machines.project())
                .admit(List.of(before), List.of(application(after, after.disks(), after.stopped())))
                .ifPresent(warning -> listener.progress("  ! " + warning));
    }

    /** Returns the parts of the machine's Application that have a price. */
    public static ApplicationSpec application(VmSpec spec, List<VmDisk> disks, boolean stopped) {
        return ApplicationSpec.of(
                        ContainerSpec.of(RunnerPod.CONTAINER, "runner").withResources(RunnerPod.resources(spec)))
                .volumes(disks.stream()
                        .map(disk -> new Mounts.Volume(
                                disk.name(),
                                RunnerPod.DISKS + "/" + disk.name(),
                                Quantities.ofBytes(disk.volumeBytes()),
                                disk.storageClass(),
                                false))
                        .toList())
                .stopped(stopped)
                .build();
    }
}
