// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PriorityCgroupTest {
    @TempDir
    Path mount;

    @Test
    void cgroupV1GetsShares() throws IOException {
        Path cpu = Files.createDirectory(mount.resolve("cpu")).toRealPath();

        assertThat(PriorityCgroup.ensure(mount, List.of("1:cpu:/"))).containsExactly(cpu + "/statemesh/cgroup.procs");
        assertThat(cpu.resolve("statemesh/cpu.shares")).hasContent("10240");
    }

    @Test
    void cgroupV2GetsTheControllerAndAWeight() throws IOException {
        Files.writeString(mount.resolve("cgroup.controllers"), "cpu memory");

        assertThat(PriorityCgroup.ensure(mount, List.of("0::/sshd")))
                .containsExactly(mount + "/statemesh/cgroup.procs");
        assertThat(mount.resolve("cgroup.subtree_control")).hasContent("+cpu");
        assertThat(mount.resolve("statemesh/cpu.weight")).hasContent("1000");
    }

    @Test
    void servicesOfALocalZoneStayInTheirMachine() throws IOException {
        assertThat(PriorityCgroup.ensure(mount, List.of("0::" + new ZoneCgroups(64).systemPath("node-1"))))
                .isEmpty();
        assertThat(mount).isEmptyDirectory();
    }
}
