// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.launcher.folder.PrivateFile;

/** Configures gVisor on a node whose operator has installed it. */
public final class SandboxRuntime {
    private SandboxRuntime() {}

    /** Writes gVisor's options into the folder, and returns the tables for containerd. Without gVisor, it does neither. */
    public static String configure(String searchPath, Path folder, boolean systemd) throws IOException {
        boolean isInstalled = Stream.of("runsc", "containerd-shim-runsc-v1")
                .allMatch(program -> Stream.of(searchPath.split(":", -1))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, program))));
        if (!isInstalled) {
            return "";
        }
        Path options = folder.resolve("runsc.toml");
        PrivateFile.write(options, "[runsc_config]\n  systemd-cgroup = \"" + systemd + "\"\n");
        return """

                [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.%1$s]
                  runtime_type = "io.containerd.runsc.v1"
                  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.%1$s.options]
                    TypeUrl = "io.containerd.runsc.v1.options"
                    ConfigPath = "%2$s"
                """.formatted(RuntimeFeature.SANDBOX_HANDLER, options);
    }
}
