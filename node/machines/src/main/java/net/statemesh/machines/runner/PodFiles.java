// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.vm.RunnerPod;

/** Resolves the paths of {@link RunnerPod} below a root, which is {@code /} in a container. */
record PodFiles(Path root) {
    Path at(String path) {
        return root.resolve(path.substring(1));
    }

    Path scratch(String name) {
        return at(RunnerPod.SCRATCH).resolve(name);
    }

    Path volume(String disk) {
        return at(RunnerPod.DISKS).resolve(disk);
    }

    Path disk(String disk) {
        return volume(disk).resolve(RunnerPod.DISK_FILE);
    }

    Path uefiVariables(String rootDisk) {
        return volume(rootDisk).resolve("uefi-vars.fd");
    }

    /** Carries the scrollback from a stop to the next start. */
    Path savedScrollback(String rootDisk) {
        return volume(rootDisk).resolve("scrollback");
    }

    /** Marks a root disk that has no boot loader, and boots the tiny guest's kernel. */
    Path tinyMarker(String rootDisk) {
        return volume(rootDisk).resolve("tiny");
    }

    long wantedBytes(String disk) throws IOException {
        return Long.parseLong(Files.readString(at(RunnerPod.SIZES).resolve(disk)));
    }
}
