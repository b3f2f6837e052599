// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.Expenses;
import net.statemesh.cli.store.KeptDisks;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VmView;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;

/** Restores the snapshot of a virtual machine to new volumes. It never overwrites the current ones. */
public final class MachineRestore {
    /** @param replaced the volume that the disk has now */
    private record Disk(String name, NewVolume volume, VolumeView replaced, Optional<InheritedSchedule> schedule) {}

    private final ProjectVms machines;
    private final ProjectVolumes volumes;
    private final VmView machine;
    private final String snapshot;
    private final Waiting waiting;

    public MachineRestore(ProjectVms machines, String name, String snapshot, Waiting waiting) {
        this.machines = machines;
        this.volumes = machines.volumes();
        this.machine = machines.find(name);
        this.snapshot = snapshot;
        this.waiting = waiting;
    }

    /** Restarts the machine from the snapshot. Each new volume takes over the backup folder of the one that it replaces. */
    public Operation<VmView> inPlace() {
        String name = machine.name();
        List<Disk> disks = disks(name, (current, _) -> InheritedSchedule.inPlaceOf(current));
        OperationPlan.Builder plan = plan("Restart '" + name + "' from the snapshot '" + snapshot + "'?", disks);
        if (!machine.spec().stopped()) {
            plan.stops("The guest shuts down, and boots without the changes since the snapshot.");
        }
        for (Disk disk : disks) {
            plan.stays("The previous volume '" + disk.replaced.name()
                    + "' keeps its data and snapshots, and is charged until you delete it.");
            disk.schedule.ifPresent(_ -> plan.stays(
                    "The backups of '" + disk.replaced.name() + "' stay in that folder, and it gets no new ones."));
        }
        new Expenses(machines.api(), machines.project())
                .plan(
                        plan,
                        List.of(),
                        disks.stream()
                                .flatMap(disk -> disk.volume.parts().stream())
                                .toList());
        return new Operation<>(plan.build(), listener -> {
            // A volume that the machine did not create is recognized later only by its record.
            machines.recordDisks(machine, machines.volumesOf(machine));
            create(disks, listener);
            VmView changed = machines.change(name, (_, spec) -> attach(spec, disks));
            for (Disk disk : disks) {
                disk.schedule.ifPresent(schedule -> {
                    schedule.applyTo(volumes, disk.volume.name());
                    volumes.changeSpec(disk.replaced.name(), (_, spec) -> spec.putNull("backup"));
                });
            }
            return changed;
        });
    }

    /** Creates another machine. The user data's Secret and fixed host names stay with the original. */
    public Operation<VmView> as(String target) {
        ObjectNode spec = machine.copyOfSpec().remove(List.of("image", "userData", "stopped", "restartNonce"));
        spec.withArrayProperty("entrypoints").removeIf(entrypoint -> entrypoint.has("host"));
        spec.path("disks").forEach(disk -> ((ObjectNode) disk).remove("volume"));
        VmSpec copy = Json.standard().convertValue(spec, VmSpec.class);
        machines.checkNew(target, copy);
        KeptDisks kept = machines.keptDisks(target, Map.of(), DeployListener.SILENT);
        copy.disks().forEach(disk -> kept.requireUnused(disk.name()));
        List<Disk> disks = disks(target, InheritedSchedule::beside);
        OperationPlan.Builder plan = plan("Create the machine '" + target + "'?", disks)
                .changes("The new machine '" + target + "' boots from these volumes.")
                .stays("The machine '" + machine.name() + "' stays as it is, and keeps its host names and user data.");
        MachineCreation.price(plan, machines, target, copy);
        return new Operation<>(plan.build(), listener -> {
            create(disks, listener);
            disks.forEach(disk -> disk.schedule.ifPresent(schedule -> schedule.applyTo(volumes, disk.volume.name())));
            attach(spec, disks);
            return machines.create(target, spec);
        });
    }

    private OperationPlan.Builder plan(String question, List<Disk> disks) {
        OperationPlan.Builder plan = OperationPlan.asking(question);
        for (Disk disk : disks) {
            plan.changes("The new volume '" + disk.volume.name() + "' gets the disk '" + disk.name
                    + "' of the snapshot '" + snapshot + "'.");
            disk.schedule.ifPresent(schedule -> plan.changes(schedule.sentence(disk.volume.name())));
        }
        machine.spec().disks().stream()
                .map(VmDisk::name)
                .filter(name -> disks.stream().noneMatch(disk -> disk.name.equals(name)))
                .forEach(
                        name -> plan.changes("The disk '" + name + "' is not in the snapshot, so it is not restored."));
        return plan;
    }

    /** A disk that was added after the snapshot is left out. */
    private List<Disk> disks(String target, BiFunction<VolumeView, String, Optional<InheritedSchedule>> inherit) {
        List<VolumeView> versions = machines.volumesOf(machine);
        Set<String> taken = volumes.all().stream().map(VolumeView::name).collect(Collectors.toSet());
        List<Disk> disks = new ArrayList<>();
        for (VmDisk disk : machine.spec().disks()) {
            Optional<VolumeView> source = versions.stream()
                    .filter(volume -> ProjectVms.isVolumeOf(machine, disk, volume)
                            && volume.takenSnapshots().contains(snapshot))
                    .reduce((_, later) -> later);
            if (source.isPresent()) {
                String name = freeName(target + "-" + disk.name(), taken);
                NewVolume volume = NewVolume.ofSnapshot(volumes, name, source.get(), snapshot, "");
                volume.claim().withObject("/metadata/labels").put(Labels.APPLICATION, target);
                VolumeView current = versions.stream()
                        .filter(each -> each.name().equals(disk.claim(machine.name())))
                        .findFirst()
                        .orElse(source.get());
                disks.add(new Disk(disk.name(), volume, current, inherit.apply(current, name)));
            } else if (disks.isEmpty()) {
                throw VmErrors.of(
                        VmErrors.NOT_FOUND,
                        "'" + machine.name() + "' has no snapshot '" + snapshot + "'.",
                        "statemesh vms info " + machine.name());
            }
        }
        return disks;
    }

    private static String freeName(String first, Set<String> taken) {
        String name = first;
        for (int number = 1; taken.contains(name); number++) {
            name = first + "-r" + number;
        }
        return name;
    }

    /** The guest is not touched before the zone has found space for every disk. If it refuses one, the others are purged. */
    private void create(List<Disk> disks, DeployListener listener) {
        List<String> created = new ArrayList<>();
        try {
            for (Disk disk : disks) {
                JsonNode claim = disk.volume.create();
                if (waiting.isWanted() || disk.schedule.isPresent()) {
                    NewVolume.awaitStart(volumes, claim, waiting.timeout(), listener);
                }
                created.add(disk.volume.name());
            }
        } catch (StateMeshException e) {
            created.forEach(name -> volumes.delete(volumes.find(name), true));
            throw e;
        }
    }

    private static void attach(ObjectNode spec, List<Disk> disks) {
        for (JsonNode entry : spec.path("disks")) {
            disks.stream()
                    .filter(disk -> disk.name.equals(entry.path("name").asText()))
                    .forEach(disk -> ((ObjectNode) entry).put("volume", disk.volume.name()));
        }
    }
}
