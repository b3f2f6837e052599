// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.cli.CliErrors;
import net.statemesh.machines.VmErrors;

/**
 * Decides which existing volumes become disks of a machine. It changes only the spec that it is given.
 *
 * @param volumes the project's volumes that have a claim
 * @param chosen the volumes of {@code --volume} by disk. The empty name stands for the root disk.
 * @param notes receives the lines for the user
 */
public record KeptDisks(String machine, List<VolumeView> volumes, Map<String, String> chosen, Consumer<String> notes) {
    public static final String ROOT = "root";

    private static final long MEBIBYTE = 1 << 20;

    /** Replaces the disks and the firmware with those of the machine that last used the root volume. It sets no sizes. */
    public void boot(ObjectNode spec) {
        VolumeView root = chosenRoot()
                .map(this::named)
                .or(() -> latest(ROOT, matching(this::isRoot)))
                .orElseThrow(() -> VmErrors.of(
                        CliErrors.USAGE,
                        "--image is required, because there is no volume '" + firstName(ROOT) + "' to boot.",
                        "statemesh vms create " + machine + " --image tiny"));
        Optional<DiskRecord> last = DiskRecord.of(machine, root).filter(found -> found.position() == 0);
        ArrayNode disks = spec.putArray("disks");
        disks.addObject().put("name", last.map(DiskRecord::disk).orElse(ROOT)).put("volume", root.name());
        last.ifPresent(booted -> {
            spec.put("firmware", booted.firmware().name());
            volumes.stream()
                    .flatMap(volume -> DiskRecord.of(machine, volume).stream())
                    .filter(other -> other.position() > 0 && other.machineUid().equals(booted.machineUid()))
                    .sorted(Comparator.comparingInt(DiskRecord::position))
                    .map(DiskRecord::disk)
                    .distinct()
                    .forEach(disk -> disks.addObject().put("name", disk));
        });
    }

    public boolean hasRoot() {
        return volumes.stream().anyMatch(this::isRoot);
    }

    /** Throws if a machine that starts from an image would take the place of a root volume. */
    public void requireNoRoot() {
        if (chosenRoot().isPresent()) {
            throw VmErrors.of(
                    CliErrors.USAGE,
                    "--image and --volume both give the root disk, and an image never overwrites a disk.",
                    "leave out one of them");
        }
        List<VolumeView> roots = matching(this::isRoot);
        if (!roots.isEmpty()) {
            String root = roots.getFirst().name();
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "The volume '" + root + "' already exists, and an image never overwrites a disk.",
                    "leave out --image to boot that volume",
                    "statemesh volumes delete " + root);
        }
    }

    /** Throws if an existing volume would become this disk, or would count as an earlier version of it. */
    public void requireUnused(String disk) {
        List<VolumeView> found =
                matching(volume -> volume.name().equals(firstName(disk)) || DiskRecord.wasDisk(machine, disk, volume));
        if (!found.isEmpty()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "The volume '" + found.getFirst().name() + "' already exists, so a copy cannot be named '" + machine
                            + "'.",
                    "choose another name",
                    "statemesh volumes delete " + found.getFirst().name());
        }
    }

    /**
     * Adds the chosen disks. Each disk from index {@code firstNew} on that has an existing volume gets that volume, and
     * at least its size.
     */
    public void attach(ObjectNode spec, int firstNew) {
        ArrayNode disks = spec.withArrayProperty("disks");
        chosen.forEach((disk, volume) -> {
            int position = disk.isEmpty() ? 0 : disks.findValuesAsText("name").indexOf(disk);
            if (position >= 0 && position < firstNew) {
                throw VmErrors.of(
                        CliErrors.USAGE,
                        "--volume is '" + volume + "', but the machine has that disk already.",
                        "name a new disk, as in --volume extra:" + volume);
            }
            (position < 0 ? disks.addObject().put("name", disk) : (ObjectNode) disks.get(position))
                    .put("volume", volume);
        });
        for (int position = firstNew; position < disks.size(); position++) {
            ObjectNode disk = (ObjectNode) disks.get(position);
            Optional<VolumeView> volume = disk.has("volume")
                    ? Optional.of(named(disk.path("volume").asText()))
                    : keptAs(disk.path("name").asText());
            volume.ifPresent(found -> use(found, disk));
        }
    }

    private Optional<VolumeView> keptAs(String disk) {
        Optional<VolumeView> kept = latest(disk, matching(volume -> DiskRecord.wasDisk(machine, disk, volume)));
        String first = firstName(disk);
        if (kept.isEmpty() && !matching(volume -> volume.name().equals(first)).isEmpty()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "The disk '" + disk + "' would use the volume '" + first
                            + "', which exists and was not a disk of this machine.",
                    "choose another name for the disk",
                    "to use that volume, add --volume " + disk + ":" + first);
        }
        return kept;
    }

    private void use(VolumeView volume, ObjectNode disk) {
        if (volume.isGoing()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "The volume '" + volume.name() + "' is being deleted.",
                    "run the command again when it is gone");
        }
        String name = disk.path("name").asText();
        long keptBytes = diskBytes(volume);
        long askedBytes = Quantities.bytes(new Quantity(disk.path("size").asText("0")));
        if (askedBytes < keptBytes) {
            if (disk.has("size")) {
                notes.accept("warning: the disk '" + name + "' cannot shrink to "
                        + disk.path("size").asText() + ".");
            }
            disk.put("size", Quantities.ofBytes(keptBytes).toString());
        }
        disk.put("volume", volume.name());
        notes.accept("the disk '" + name + "' has " + disk.path("size").asText() + " on the existing volume "
                + volume.name());
        if (isReplaced(volume)) {
            notes.accept("warning: another volume had replaced " + volume.name() + ", so it lacks later changes.");
        }
    }

    /** Returns the recorded size, or else the largest that needs no larger volume. */
    private long diskBytes(VolumeView volume) {
        long volumeBytes = Math.max(
                volume.volume().at("/status/sizeBytes").asLong(),
                Quantities.bytes(new Quantity(
                        volume.claim().at("/spec/resources/requests/storage").asText("0"))));
        long limitBytes = DiskRecord.of(machine, volume)
                .map(DiskRecord::sizeBytes)
                .orElseGet(() -> Quantities.bytes(new Quantity(VmDisk.MAX_SIZE)));
        long fits = Quantities.bytes(new Quantity(VmDisk.MIN_SIZE)) / MEBIBYTE;
        long exceeds = limitBytes / MEBIBYTE + 1;
        while (exceeds - fits > 1) {
            long middle = (fits + exceeds) / 2;
            if (new VmDisk(ROOT, Quantities.ofBytes(middle * MEBIBYTE), null, null).volumeBytes() <= volumeBytes) {
                fits = middle;
            } else {
                exceeds = middle;
            }
        }
        return fits * MEBIBYTE;
    }

    /** Returns the volume that was last in use, and throws if the records do not tell which one that is. */
    private Optional<VolumeView> latest(String disk, List<VolumeView> versions) {
        List<VolumeView> current =
                versions.stream().filter(volume -> !isReplaced(volume)).toList();
        List<VolumeView> candidates = current.isEmpty() ? versions : current;
        if (candidates.size() > 1) {
            throw new StateMeshException(
                    VmErrors.CONFLICT,
                    "Each of the volumes "
                            + candidates.stream().map(VolumeView::name).collect(Collectors.joining(", "))
                            + " could be the latest version of the disk '" + disk + "'.",
                    List.of(),
                    candidates.stream()
                            .map(volume -> "to use " + volume.name() + ", add --volume " + disk + ":" + volume.name())
                            .toList());
        }
        return candidates.stream().findFirst();
    }

    private boolean isRoot(VolumeView volume) {
        return volume.name().equals(firstName(ROOT))
                || DiskRecord.of(machine, volume)
                        .map(found -> found.position() == 0)
                        .orElseGet(() -> DiskRecord.wasDisk(machine, ROOT, volume));
    }

    private boolean isReplaced(VolumeView volume) {
        return DiskRecord.of(machine, volume).filter(DiskRecord::replaced).isPresent();
    }

    private Optional<String> chosenRoot() {
        return Optional.ofNullable(chosen.getOrDefault("", chosen.get(ROOT)));
    }

    private VolumeView named(String name) {
        return matching(volume -> volume.name().equals(name)).stream()
                .findFirst()
                .orElseThrow(() -> VmErrors.of(
                        CliErrors.USAGE,
                        "--volume is '" + name + "', but the project has no such volume.",
                        "statemesh volumes list"));
    }

    private List<VolumeView> matching(Predicate<VolumeView> wanted) {
        return volumes.stream().filter(wanted).toList();
    }

    private String firstName(String disk) {
        return machine + "-" + disk;
    }
}
