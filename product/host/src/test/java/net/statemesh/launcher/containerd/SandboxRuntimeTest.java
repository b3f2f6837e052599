// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.machine.AtomicFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxRuntimeTest {
    @Test
    void nodeOffersGvisorOnlyWithTheShimThatDebianLacks(@TempDir Path folder) throws IOException {
        AtomicFile.write(folder.resolve("runsc"), new byte[0], AtomicFile.PROGRAM);
        assertThat(SandboxRuntime.configure(folder.toString(), folder, true)).isEmpty();

        AtomicFile.write(folder.resolve("containerd-shim-runsc-v1"), new byte[0], AtomicFile.PROGRAM);
        assertThat(SandboxRuntime.configure(folder.toString(), folder, true))
                .contains("runtimes.runsc]", folder + "/runsc.toml");
        assertThat(folder.resolve("runsc.toml")).content().contains("systemd-cgroup = \"true\"");
    }
}
