// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.store.TypedSize;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The CPUs, the memory and the disks of {@code vms create} and {@code vms resize}. */
final class SizeFlags {
    @Option(
            names = {"--cpus", "--cpu"},
            paramLabel = "N",
            description = "Number of virtual CPUs. A new machine has 1.")
    private @Nullable Integer cpus;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "Memory of the guest. A new machine has 1Gi, or 256Mi with the image tiny.")
    private @Nullable String memory;

    @Option(
            names = "--disk",
            paramLabel = "[NAME:]SIZE",
            description =
                    "Size of the root disk, or of another disk such as data:50Gi. A new root disk has 10Gi, or 256Mi with the image tiny. Repeatable.")
    private List<String> disks = new ArrayList<>();

    @Option(
            names = "--volume",
            paramLabel = "[NAME:]VOLUME",
            description = "Existing volume for the root disk, or for another disk such as data:web-data. Repeatable.")
    private List<String> volumes = new ArrayList<>();

    boolean isEmpty() {
        return cpus == null && memory == null && disks.isEmpty() && volumes.isEmpty();
    }

    /** Returns the volumes by disk. The empty name stands for the root disk. */
    Map<String, String> volumes() {
        Map<String, String> byDisk = new LinkedHashMap<>();
        for (String typed : volumes) {
            int colon = typed.indexOf(':');
            byDisk.put(typed.substring(0, Math.max(0, colon)), typed.substring(colon + 1));
        }
        return byDisk;
    }

    void applyTo(ObjectNode spec) {
        if (cpus != null) {
            spec.put("cpus", cpus);
        }
        if (memory != null) {
            spec.put(
                    "memory",
                    TypedSize.between(VmSpec.MIN_MEMORY, VmSpec.MAX_MEMORY, "--memory", memory)
                            .toString());
        }
        ArrayNode all = spec.withArrayProperty("disks");
        for (String typed : disks) {
            int colon = typed.indexOf(':');
            String name = colon < 0 ? all.path(0).path("name").asText() : typed.substring(0, colon);
            all.valueStream()
                    .map(ObjectNode.class::cast)
                    .filter(disk -> disk.path("name").asText().equals(name))
                    .findFirst()
                    .orElseGet(() -> all.addObject().put("name", name))
                    .put(
                            "size",
                            TypedSize.between(VmDisk.MIN_SIZE, VmDisk.MAX_SIZE, "--disk", typed.substring(colon + 1))
                                    .toString());
        }
    }
}
