// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.node.RuntimeVersions;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.launcher.process.Command;

/** The runc and containerd of a node: those in these folders, or else the distribution's. */
public record RuntimeExecutables(List<Path> folders) {
    public static final RuntimeExecutables OF_DISTRIBUTION = new RuntimeExecutables(List.of());

    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** containerd and its shim must have the same release. */
    private static final List<List<String>> RELEASES =
            List.of(List.of("runc"), List.of("containerd", "containerd-shim-runc-v2"));

    /** Installs the releases that the local source has. Without such a source, it installs the pinned ones if it may download. */
    public static RuntimeExecutables install(UpstreamInstaller installer, Optional<Path> binaries, boolean mayDownload)
            throws IOException {
        List<Path> folders = new ArrayList<>();
        for (List<String> programs : RELEASES) {
            if (installer
                    .localSource(binaries)
                    .map(source -> Files.exists(source.resolve(programs.getFirst())))
                    .orElse(mayDownload)) {
                folders.add(installer.install(programs, binaries));
            }
        }
        return new RuntimeExecutables(List.copyOf(folders));
    }

    /** Returns the runtime that a machine's services use, or empty if they include no containerd. */
    public static Optional<RuntimeExecutables> usedBy(List<Service> services) {
        return services.stream()
                .filter(service -> service.name().equals("containerd"))
                .findFirst()
                .map(service -> service.environment().getOrDefault("PATH", "").replace(SYSTEM_PATH, ""))
                .map(path -> new RuntimeExecutables(Stream.of(path.split(":", -1))
                        .filter(folder -> !folder.isEmpty())
                        .map(Path::of)
                        .toList()));
    }

    public boolean provides(String program) {
        return folders.stream().anyMatch(folder -> Files.exists(folder.resolve(program)));
    }

    /** Returns the PATH of containerd, on which it also finds its shim and runc. */
    public String searchPath() {
        return folders.stream().map(folder -> folder + ":").collect(Collectors.joining()) + SYSTEM_PATH;
    }

    public static RuntimeVersions versionsOn(String searchPath) {
        return RuntimeVersions.of(program -> {
            Command.Result result = Command.attempt(List.of("env", "PATH=" + searchPath, program, "--version"));
            return result.succeeded() ? result.output().lines().findFirst().orElse("") : "";
        });
    }
}
