// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.machine.Json;
import net.statemesh.machines.ImagePaths;

/** Builds QEMU's command line. The guest starts paused, with its serial port on QEMU's standard input and output. */
final class QemuCommand {
    static final String QMP_SOCKET = "qmp";

    /** RFC 5737 reserves this range, so it hides no address that a guest might need. */
    private static final String GUEST_NETWORK = "192.0.2.0/24";

    /**
     * Before version 9.0, QEMU's emulator loses writes that the guest makes during a migration, which corrupts the
     * guest's memory. The faulty code runs only if the size of the memory is a multiple of 256 KiB.
     */
    private static final int UNALIGNED_KIBIBYTES = 8;

    private final RunnerConfig config;
    private final PodFiles files;
    private final List<String> words =
            new ArrayList<>(List.of(ImagePaths.QEMU, "-S", "-nodefaults", "-no-user-config"));

    private QemuCommand(RunnerConfig config, PodFiles files) {
        this.config = config;
        this.files = files;
    }

    /** Returns the command for a guest that boots from its disks. */
    static List<String> booting(RunnerConfig config, PodFiles files) throws IOException {
        return of(config, files, Files.exists(files.tinyMarker(config.disks().getFirst())), Drive::fileNode).words;
    }

    /**
     * Returns the command for a guest that arrives by live migration. It has the same devices, but no files behind them
     * yet.
     */
    static List<String> receiving(RunnerConfig config, PodFiles files, boolean isTiny, ToLongFunction<Drive> sizeBytes)
            throws IOException {
        QemuCommand command = of(config, files, isTiny, drive -> drive.emptyNode(sizeBytes.applyAsLong(drive)));
        command.add("-incoming", "defer");
        return command.words;
    }

    private static QemuCommand of(
            RunnerConfig config, PodFiles files, boolean isTiny, Function<Drive, Map<String, Object>> backend)
            throws IOException {
        QemuCommand command = new QemuCommand(config, files);
        for (Drive drive : Drive.of(config, files)) {
            Map<String, Object> lower = backend.apply(drive);
            command.add("-blockdev", Json.text(lower));
            command.add("-blockdev", Json.text(drive.rawNodeOver(lower)));
        }
        command.machine();
        command.boot(isTiny);
        // The interface comes before the disks, so that another disk does not change its PCI address and its name.
        command.network(Files.readAllLines(files.at("/etc/resolv.conf")));
        command.disks();
        return command;
    }

    static String blockNode(String disk) {
        return "disk-" + disk;
    }

    private void machine() {
        add("-sandbox", "on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny");
        add("-machine", "q35,graphics=off,sata=off,smbus=off,vmport=off");
        add("-accel", config.kvm() ? "kvm" : "tcg,tb-size=64");
        add("-cpu", config.kvm() ? "host,vmx=off,svm=off" : "max");
        add("-smp", Integer.toString(config.cpus()));
        add("-m", ((config.memoryBytes() >> 20 << 10) + (config.kvm() ? 0 : UNALIGNED_KIBIBYTES)) + "K");
        add("-uuid", UUID.nameUUIDFromBytes(config.instanceId().getBytes(UTF_8)).toString());
        // This tells cloud-init to use the seed instead of looking for a metadata server.
        add("-smbios", "type=1,manufacturer=StateMesh,serial=ds=nocloud");
        add("-display", "none");
        // The boot loaders of some cloud images need a display adapter.
        add("-device", "VGA,vgamem_mb=4");
        add("-device", "virtio-rng-pci");
        add("-chardev", "stdio,id=serial,signal=off");
        add("-serial", "chardev:serial");
        add("-qmp", "unix:" + files.scratch(QMP_SOCKET));
    }

    private void boot(boolean isTiny) {
        if (config.firmware() == VmSpec.Firmware.UEFI) {
            add("-blockdev", "driver=file,node-name=uefi-code,read-only=on,filename=" + ImagePaths.UEFI_CODE);
            add("-machine", "pflash0=uefi-code,pflash1=" + Drive.UEFI_VARIABLES);
        }
        if (isTiny) {
            add("-kernel", files.at(ImagePaths.TINY + "/kernel").toString());
            add("-initrd", files.at(ImagePaths.TINY + "/initrd").toString());
            add("-append", "console=ttyS0 quiet no_timer_check cryptomgr.notests panic=10");
        }
    }

    private void network(List<String> resolverLines) {
        StringBuilder options = new StringBuilder("user,id=net,ipv6=off,net=" + GUEST_NETWORK);
        resolverLines.stream()
                .filter(line -> line.startsWith("search "))
                .flatMap(line -> Stream.of(line.split("\\s+")).skip(1))
                .filter(domain -> domain.matches("\\w[-\\w.]*"))
                .forEach(domain -> options.append(",dnssearch=").append(domain));
        config.ports()
                .forEach(port -> options.append(",hostfwd=%s::%d-:%d"
                        .formatted(port.protocol().name().toLowerCase(Locale.ROOT), port.port(), port.port())));
        add("-netdev", options.toString());
        add("-device", "virtio-net-pci,netdev=net,romfile=");
    }

    private void disks() {
        for (String disk : config.disks()) {
            add(
                    "-device",
                    "virtio-blk-pci,drive=%s,serial=%s,werror=stop,rerror=stop%s"
                            .formatted(
                                    blockNode(disk),
                                    disk,
                                    disk.equals(config.disks().getFirst()) ? ",bootindex=1" : ""));
        }
        add("-blockdev", "driver=vvfat,node-name=seed,read-only=on,label=CIDATA,dir=" + files.scratch(Seed.FOLDER));
        add("-device", "virtio-blk-pci,drive=seed,serial=cloud-init");
    }

    private void add(String option, String value) {
        words.add(option);
        words.add(value);
    }
}
