// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.machine.SystemProgram;
import net.statemesh.machines.ImagePaths;
import net.statemesh.machines.VmErrors;

/** The distribution packages that the runner's image is built from. */
public final class HostPackages {
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(30);
    private static final int EVIDENCE_BYTES = 1024;

    /** A file of each package. */
    private static final Map<String, String> FILES = new TreeMap<>(Map.of(
            "qemu-system-x86",
            ImagePaths.QEMU,
            "qemu-utils",
            ImagePaths.QEMU_IMG,
            "ovmf",
            ImagePaths.UEFI_CODE,
            "socat",
            RunnerPod.SOCAT,
            "busybox-static",
            "/var/lib/dpkg/info/busybox-static.list",
            "dropbear-bin",
            "/usr/sbin/dropbear",
            "e2fsprogs",
            "/sbin/resize2fs",
            "kmod",
            "/sbin/depmod",
            "zstd",
            "/usr/bin/zstd"));

    private HostPackages() {}

    /**
     * Installs the missing packages if that is allowed and the caller is root. Otherwise, it names them in an error.
     */
    public static void ensure(boolean mayInstall, Consumer<String> progress) throws IOException, InterruptedException {
        String missing = FILES.entrySet().stream()
                .filter(each -> Files.notExists(Path.of(each.getValue())))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
        if (missing.isEmpty()) {
            return;
        }
        String install = "apt-get install -y --no-install-recommends " + missing;
        if (!mayInstall || !Files.isWritable(Path.of("/var/lib/dpkg"))) {
            throw VmErrors.of(
                    VmErrors.BUILD,
                    "The image for virtual machines needs these packages on this machine: " + missing + ".",
                    "sudo " + install);
        }
        progress.accept("installing " + missing);
        run(
                "Installing " + missing,
                "sh",
                "-c",
                "apt-get -qq update; DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 " + install
                        + " -o DPkg::Lock::Timeout=600");
    }

    static void run(String activity, String... command) throws IOException, InterruptedException {
        SystemProgram.Result result = SystemProgram.of(List.of(command))
                .limit(COMMAND_LIMIT)
                .keep(EVIDENCE_BYTES)
                .run();
        if (!result.succeeded()) {
            throw new StateMeshException(
                    VmErrors.BUILD,
                    activity + " failed.",
                    result.output().lines().toList(),
                    List.of("sudo apt-get update", "statemesh vms enable"));
        }
    }
}
