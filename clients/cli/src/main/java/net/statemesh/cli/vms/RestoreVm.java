// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import net.statemesh.cli.store.KeptDisks;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.volumes.VolumeSnapshots;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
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
        VmView machine = machines.find(name);
        Map<String, VolumeView> sources = sources(machines, machine);
        if (newName != null) {
            return finish(machines, copy(machines, machine, sources, newName));
        }
        if (!confirmation.given(session, "Restart '" + name + "' from the snapshot '" + snapshot + "'?")) {
            return 1;
        }
        // A volume that the machine did not create is recognized later only by its record.
        machines.recordDisks(machine, machines.volumesOf(machine));
        Map<String, String> restored = restore(machines, sources, name);
        VmView changed = machines.change(name, (_, spec) -> attach(spec, restored));
        machine.claims().stream()
                .filter(claim -> !changed.claims().contains(claim))
                .forEach(claim -> console.progress(
                        "  The previous volume is kept with its snapshots. To remove it: statemesh volumes delete "
                                + claim));
        return finish(machines, changed);
    }

    /** Returns the volume that has the snapshot, by disk. A disk that was added after the snapshot has none. */
    private Map<String, VolumeView> sources(ProjectVms machines, VmView machine) {
        List<VolumeView> volumes = machines.volumesOf(machine);
        Map<String, VolumeView> sources = new HashMap<>();
        machine.spec()
                .disks()
                .forEach(disk -> volumes.stream()
                        .filter(volume -> ProjectVms.isVolumeOf(machine, disk, volume)
                                && VolumeSnapshots.of(volume).contains(snapshot))
                        .forEach(volume -> sources.put(disk.name(), volume)));
        if (!sources.containsKey(machine.spec().disks().getFirst().name())) {
            throw VmErrors.of(
                    VmErrors.NOT_FOUND,
                    "'" + name + "' has no snapshot '" + snapshot + "'.",
                    "statemesh vms info " + name);
        }
        machine.spec().disks().stream()
                .filter(disk -> !sources.containsKey(disk.name()))
                .forEach(disk -> session.console()
                        .progress("  warning: the disk '" + disk.name()
                                + "' is not in the snapshot, so it is not restored."));
        return sources;
    }

    /** The user data's Secret and fixed host names stay with the original. */
    private VmView copy(ProjectVms machines, VmView original, Map<String, VolumeView> sources, String target) {
        ObjectNode spec = original.copyOfSpec().remove(List.of("image", "userData", "stopped", "restartNonce"));
        spec.withArrayProperty("entrypoints").removeIf(entrypoint -> entrypoint.has("host"));
        spec.path("disks").forEach(disk -> ((ObjectNode) disk).remove("volume"));
        machines.checkNew(target, Json.standard().convertValue(spec, VmSpec.class));
        KeptDisks kept = machines.keptDisks(target, Map.of(), session.console());
        original.spec().disks().forEach(disk -> kept.requireUnused(disk.name()));
        attach(spec, restore(machines, sources, target));
        return machines.create(target, spec);
    }

    /** Returns the name of the new volume, by disk. */
    private Map<String, String> restore(ProjectVms machines, Map<String, VolumeView> sources, String target) {
        Set<String> taken =
                machines.volumes().all().stream().map(VolumeView::name).collect(Collectors.toSet());
        Map<String, String> restored = new HashMap<>();
        sources.forEach((disk, source) -> {
            String volume = target + "-" + disk;
            for (int number = 1; taken.contains(volume); number++) {
                volume = target + "-" + disk + "-r" + number;
            }
            new VolumeSnapshots(machines.volumes()).restore(source, snapshot, volume, target);
            restored.put(disk, volume);
        });
        return restored;
    }

    private static void attach(ObjectNode spec, Map<String, String> volumes) {
        spec.path("disks")
                .forEach(disk -> Optional.ofNullable(
                                volumes.get(disk.path("name").asText()))
                        .ifPresent(volume -> ((ObjectNode) disk).put("volume", volume)));
    }
}
