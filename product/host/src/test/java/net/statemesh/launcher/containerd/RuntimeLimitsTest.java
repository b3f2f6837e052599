// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.process.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeLimitsTest {
    private static final Service SHOW = Service.of("show", "", List.of("sh", "-c", "ulimit -Sn; ulimit -Hn"));

    @Test
    void softLimitRisesAsFarAsTheHardLimitAllows() {
        Service service = RuntimeLimits.withOpenFiles(SHOW).wrappedIn("sh", "-c", "ulimit -Sn 256; exec \"$@\"", "sh");

        List<Long> limits =
                Command.run(service.command()).lines().map(Long::valueOf).toList();

        assertThat(limits.getFirst()).isEqualTo(Math.min(65_536, limits.getLast()));
    }

    @Test
    void inotifyLimitsAreRaisedButNeverLowered(@TempDir Path settings) throws IOException {
        Path instances = Files.writeString(settings.resolve("max_user_instances"), "128\n");
        Path watches = Files.writeString(settings.resolve("max_user_watches"), "1048576\n");

        Command.run(RuntimeLimits.withInotify(SHOW, settings).command());

        assertThat(instances).hasContent("8192");
        assertThat(watches).hasContent("1048576");
    }

    @Test
    void serviceStartsIfTheSettingsCannotBeWritten(@TempDir Path folder) {
        assertThat(Command.run(RuntimeLimits.withInotify(SHOW, folder.resolve("missing"))
                        .command()))
                .containsPattern("(?m)^\\d+$");
    }
}
