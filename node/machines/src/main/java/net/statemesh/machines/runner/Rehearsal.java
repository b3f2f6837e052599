// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.machine.Json;

/**
 * Does what the runner does before a boot, without a guest. The runner's image has an archive of the classes that this
 * loads.
 */
public final class Rehearsal {
    private static final String DISK = "root";

    private Rehearsal() {}

    /** The only argument is a folder that this program may fill. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PodFiles files = new PodFiles(Path.of(arguments[0]));
        for (Path folder : List.of(files.at(RunnerPod.SIZES), files.at(RunnerPod.SCRATCH), files.volume(DISK))) {
            Files.createDirectories(folder);
        }
        Files.writeString(files.at(RunnerPod.SIZES).resolve(DISK), "4096");
        Files.writeString(files.at("/etc/resolv.conf"), "search local\n");
        RunnerConfig config = Json.standard().readValue(Json.bytes(example()), RunnerConfig.class);

        new Volumes(List.of(files.volume(DISK))).open();
        Seed.write(config, files);
        new Disks(config, files, _ -> {}).prepare();
        Json.standard().readTree(Json.text(Map.of("command", QemuCommand.booting(config, files))));
        Sockets.listen(files.scratch(QemuCommand.QMP_SOCKET)).close();
    }

    private static RunnerConfig example() {
        return new RunnerConfig(
                "project",
                "machine",
                1,
                1 << 30,
                VmSpec.Firmware.BIOS,
                false,
                new VmImage(VmImage.TINY, null, null),
                false,
                List.of(DISK),
                List.of(PortSpec.tcp(VmSpec.SSH_PORT)),
                List.of("type key comment"));
    }
}
