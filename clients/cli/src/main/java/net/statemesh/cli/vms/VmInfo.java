// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import net.statemesh.cli.store.VolumeView;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code vms info}. */
final class VmInfo extends VmVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the virtual machine.")
    private String name = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    VmInfo(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        VmView machine = machines.find(name);
        if (!output.print(console, name, machine::document)) {
            describe(machine, machines.volumesOf(machine), new Facts(console));
        }
        return 0;
    }

    private void describe(VmView machine, List<VolumeView> volumes, Facts facts) {
        VmSpec spec = machine.spec();
        facts.say("name", name);
        facts.say("phase", machine.state());
        facts.say("node", Objects.toString(machine.status().node(), "-"));
        facts.say(
                "hardware",
                spec.cpus() + " CPU, " + spec.memory() + " memory, " + spec.firmware() + ", " + machine.accelerator());
        Optional.ofNullable(spec.image()).ifPresent(image -> facts.say("image", image.source()));
        facts.say(
                "ports",
                spec.forwardedPorts().stream()
                        .map(port -> port.port() + "/" + port.protocol())
                        .collect(Collectors.joining(", ")));
        machine.status().urls().forEach(url -> facts.say("url", url));
        spec.disks()
                .forEach(disk -> facts.say(
                        "disk",
                        disk.name() + ", " + disk.size()
                                + (volumes.stream()
                                                .anyMatch(
                                                        volume -> volume.name().equals(disk.claim(name)))
                                        ? ", on the volume " + disk.claim(name)
                                        : ", without a volume")));
        volumes.stream()
                .flatMap(volume -> volume.takenSnapshots().stream())
                .distinct()
                .forEach(snapshot -> facts.say("snapshot", snapshot));
    }
}
