// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The verbs of {@code vms}. */
public final class VmCommands {
    private VmCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "vms",
                "Create and manage virtual machines.",
                leaf("create", "Create a virtual machine from an image.", CreateVm::new),
                leaf("list", "List the virtual machines of a project.", ListVms::new),
                leaf("info", "Show the state, addresses, disks and snapshots of a virtual machine.", VmInfo::new),
                leaf("console", "Attach to the serial console, or print its recent output.", VmConsole::new),
                leaf("ssh", "Connect with SSH through the API.", VmSsh::new),
                leaf(
                        "stop",
                        "Shut down the guest and keep its disks.",
                        session -> new PowerVm(session, PowerVm.Action.STOP)),
                leaf(
                        "start",
                        "Start a stopped virtual machine.",
                        session -> new PowerVm(session, PowerVm.Action.START)),
                leaf(
                        "restart",
                        "Shut down the guest and start it again.",
                        session -> new PowerVm(session, PowerVm.Action.RESTART)),
                leaf("resize", "Change CPUs or memory, or grow or add disks.", ResizeVm::new),
                leaf("snapshot", "Take a snapshot of all disks.", SnapshotVm::new),
                leaf("restore", "Return to a snapshot, or create another machine from it.", RestoreVm::new),
                leaf("delete", "Delete a virtual machine and its disks.", DeleteVm::new),
                leaf("enable", "Build or update the zone's QEMU image. Requires the administrator.", EnableVms::new));
    }
}
