// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.ProbeSpec;
import net.statemesh.api.application.Requirements;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.machine.Json;

/**
 * Builds the Application that runs a virtual machine.
 *
 * @param importOnly whether the pod only copies a registry image to the root disk. Later pods then do not need that
 *     image.
 */
record VmBlueprint(VirtualMachine machine, String runnerImage, boolean kvm, boolean importOnly) {
    private static final int EXIT_SECONDS = 10;

    /** By KubeVirt's convention, the file in a disk image belongs to this user. */
    private static final String DISK_OWNER = "107:107";

    private static final String SHELL = RunnerPod.SCRATCH + "/busybox";
    private static final String COPY_DISK = """
        rejected=%5$d
        for volume in %6$s/*; do [ -x "$volume" ] && [ ! -e "$volume/%7$s" ] || rejected=%3$d; done
        set -- /disk/*
        [ $# = 1 ] && [ -f "$1" ] && [ -r "$1" ] || { echo 'The container image must have exactly one readable file in /disk.'; exit $rejected; }
        [ `%1$s stat -Lc %%s "$1"` -le %4$d ] || { echo 'The image file is larger than %4$d bytes.'; exit $rejected; }
        %1$s cat "$1" >%2$s
        """.formatted(
                    SHELL,
                    RunnerPod.IMAGE,
                    RunnerPod.EXIT_REJECTED,
                    VmImage.MAX_FILE_BYTES,
                    RunnerPod.EXIT_REJECTED_EMPTY,
                    RunnerPod.DISKS,
                    RunnerPod.DISK_FILE);

    ApplicationSpec spec() {
        VmSpec spec = machine.getSpec();
        ApplicationSpecBuilder application = ApplicationSpec.of(container(RunnerPod.CONTAINER, runnerImage)
                        .withPorts(spec.forwardedPorts())
                        .withProbes(ProbeSpec.tcp(RunnerPod.READY_PORT, 1), null, null))
                .volumes(volumes())
                .files(files())
                .secrets(Stream.ofNullable(spec.userData())
                        .map(key -> new Mounts.Secret(RunnerPod.USER_DATA, key, "0444"))
                        .toList())
                .scratch(List.of(
                        new Mounts.Scratch(RunnerPod.SCRATCH, Quantities.ofBytes(VmImage.MAX_FILE_BYTES + (1L << 30)))))
                .requirements(kvm ? new Requirements(List.of(), null, null, List.of(), 0, true, null, List.of()) : null)
                .entrypoints(spec.entrypoints())
                .access(spec.access())
                .egress(spec.egress())
                .placement(spec.placement())
                .stopped(spec.stopped())
                .restartNonce(spec.restartNonce())
                .terminationGracePeriodSeconds(RunnerPod.SHUTDOWN_SECONDS + EXIT_SECONDS)
                .progressDeadlineSeconds(ApplicationSpec.MAX_PROGRESS_DEADLINE_SECONDS)
                .automaticRollback(false);
        VmImage image = spec.image();
        if (importOnly && image != null) {
            // A disk image has no programs, so the first init container provides one.
            application
                    .imagePullSecrets(Stream.ofNullable(image.pullSecret()).toList())
                    .initContainers(List.of(
                            container("tools", runnerImage)
                                    .withCommand(List.of(RunnerPod.BUSYBOX, "cp", RunnerPod.BUSYBOX, SHELL), List.of()),
                            container("image", image.source())
                                    .withCommand(List.of(SHELL, "sh", "-c", COPY_DISK), List.of())
                                    .withProcess(null, DISK_OWNER)));
        }
        return application.build();
    }

    private ContainerSpec container(String name, String image) {
        return ContainerSpec.of(name, image).withResources(RunnerPod.resources(machine.getSpec()));
    }

    /** An Application that named a discarded volume would get it again. */
    private List<Mounts.Volume> volumes() {
        List<String> discarded =
                StopCause.recordedIn(machine).map(StopCause::emptyClaims).orElse(List.of());
        return machine.getSpec().disks().stream()
                .filter(disk ->
                        !discarded.contains(disk.claim(machine.getMetadata().getName())))
                .map(this::volume)
                .toList();
    }

    private Mounts.Volume volume(VmDisk disk) {
        String name = machine.getMetadata().getName();
        return new Mounts.Volume(
                disk.claim(name).substring(name.length() + 1),
                RunnerPod.DISKS + "/" + disk.name(),
                Quantities.ofBytes(disk.volumeBytes()),
                disk.storageClass(),
                false);
    }

    private List<Mounts.File> files() {
        VmSpec spec = machine.getSpec();
        RunnerConfig config = new RunnerConfig(
                machine.getMetadata().getNamespace(),
                machine.getMetadata().getName(),
                spec.cpus(),
                Quantities.bytes(spec.memory()),
                spec.firmware(),
                kvm,
                spec.image(),
                importOnly,
                spec.disks().stream().map(VmDisk::name).toList(),
                spec.forwardedPorts(),
                spec.sshKeys());
        return Stream.concat(
                        Stream.of(new Mounts.File(
                                RunnerPod.CONFIG, Json.tree(config).toString(), null, null, false)),
                        spec.disks().stream()
                                .map(disk -> new Mounts.File(
                                        RunnerPod.SIZES + "/" + disk.name(),
                                        Long.toString(disk.sizeBytes()),
                                        null,
                                        null,
                                        true)))
                .toList();
    }
}
