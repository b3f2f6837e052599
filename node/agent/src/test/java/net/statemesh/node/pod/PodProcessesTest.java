// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodProcessesTest {
    private static final String POD = "0b7a1c52-93e4-4d0f-8a61-5c2e7f9d3b10";
    private static final int KILLED = 137;

    @Test
    void onlyTheProcessesOfTheNamedPodAreKilled(@TempDir Path proc) throws IOException {
        List<Process> processes = new ArrayList<>();
        for (String cgroup : List.of(
                "4:pids:/kubepods/burstable/pod" + POD + "/a",
                "0::/kubepods.slice/kubepods-pod" + POD.replace('-', '_') + ".slice/a.scope",
                "0::/kubepods/pod" + POD.replace('0', '1') + "/a",
                "0::/system.slice/ssh.service")) {
            Process process = new ProcessBuilder("cat").start();
            processes.add(process);
            Files.writeString(
                    Files.createDirectory(proc.resolve(Long.toString(process.pid())))
                            .resolve("cgroup"),
                    cgroup);
        }

        PodProcesses.kill(proc, Set.of(POD));

        for (Process process : processes) {
            process.getOutputStream().close();
        }
        assertThat(processes)
                .map(process -> process.onExit().join().exitValue())
                .containsExactly(KILLED, KILLED, 0, 0);
    }
}
