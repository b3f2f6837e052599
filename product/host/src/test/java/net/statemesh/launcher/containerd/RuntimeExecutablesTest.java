// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeExecutablesTest {
    @TempDir
    Path source;

    @TempDir
    Path installed;

    @Test
    void folderWithoutARuntimeLeavesTheDistributions() throws IOException {
        assertThat(installFromFolderWith("kubelet")).isEqualTo(RuntimeExecutables.OF_DISTRIBUTION);
    }

    @Test
    void runcFromTheFolderPrecedesTheDistributions() throws IOException {
        RuntimeExecutables runtime = installFromFolderWith("runc");

        assertThat(RuntimeExecutables.versionsOn(runtime.searchPath()).runc()).isEqualTo("9.8.7");
        assertThat(runtime.provides("containerd")).isFalse();
    }

    @Test
    void containerdWithoutItsShimIsRefused() {
        assertThatThrownBy(() -> installFromFolderWith("containerd")).hasMessageContaining("containerd-shim-runc-v2");
    }

    private RuntimeExecutables installFromFolderWith(String program) throws IOException {
        Path file = Files.writeString(source.resolve(program), "#!/bin/sh\necho version 9.8.7\n");
        Files.writeString(source.resolve("SHA256SUMS"), Sha256.of(file) + "  " + program + "\n");
        return RuntimeExecutables.install(new UpstreamInstaller(installed, _ -> {}), Optional.of(source), true);
    }

    @Test
    void theInstalledServiceTellsWhichRuntimeANodeUses() {
        Service earlier = Service.of("containerd", "", List.of("containerd"));
        assertThat(RuntimeExecutables.usedBy(List.of())).isEmpty();
        assertThat(RuntimeExecutables.usedBy(List.of(earlier))).contains(RuntimeExecutables.OF_DISTRIBUTION);
        for (RuntimeExecutables runtime : List.of(
                RuntimeExecutables.OF_DISTRIBUTION, new RuntimeExecutables(List.of(Path.of("/a"), Path.of("/b"))))) {
            assertThat(RuntimeExecutables.usedBy(List.of(earlier.withEnvironment("PATH", runtime.searchPath()))))
                    .contains(runtime);
        }
    }
}
