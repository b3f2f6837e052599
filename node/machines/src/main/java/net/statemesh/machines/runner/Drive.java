// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.VmSpec;

/**
 * A file on a volume that the guest writes. Its device uses a raw node, so that the file below can be replaced while
 * QEMU runs. The format is never probed, because a guest could write a qcow2 header to its disk.
 *
 * @param node the name of the raw node
 */
record Drive(String node, Path file) {
    static final String UEFI_VARIABLES = "uefi-vars";

    static List<Drive> of(RunnerConfig config, PodFiles files) {
        List<Drive> drives = new ArrayList<>();
        config.disks().forEach(disk -> drives.add(new Drive(QemuCommand.blockNode(disk), files.disk(disk))));
        if (config.firmware() == VmSpec.Firmware.UEFI) {
            drives.add(
                    new Drive(UEFI_VARIABLES, files.uefiVariables(config.disks().getFirst())));
        }
        return drives;
    }

    Map<String, Object> fileNode() {
        return Map.of(
                "driver",
                "file",
                "node-name",
                "f." + node,
                "filename",
                file.toString(),
                "cache",
                Map.of("direct", !node.equals(UEFI_VARIABLES)),
                "discard",
                "unmap",
                "locking",
                "on");
    }

    /** Stands in for the file while the guest's memory arrives. The guest does not execute during that time. */
    Map<String, Object> emptyNode(long sizeBytes) {
        return Map.of("driver", "null-co", "node-name", "e." + node, "size", sizeBytes, "read-zeroes", true);
    }

    Map<String, Object> rawNodeOver(Map<String, Object> lower) {
        return Map.of(
                "driver", "raw", "node-name", node, "file", String.valueOf(lower.get("node-name")), "discard", "unmap");
    }
}
