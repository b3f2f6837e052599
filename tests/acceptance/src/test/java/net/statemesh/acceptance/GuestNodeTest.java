// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Joins a node that has its own kernel, and therefore WireGuard in that kernel and cgroup v2. Only the node runs in QEMU. */
@Tag("machines")
class GuestNodeTest {
    @Test
    @Timeout(3600)
    void nodeJoinsWithKernelWireGuardAndCgroupV2(@TempDir Path work) throws IOException {
        try (BareMachines machines = new BareMachines(work)) {
            machines.powerOn(1, "control-1", "first");
            machines.run(
                    1,
                    "statemesh zone create --no-backups --name z --domain example.test --address 192.0.2.1 --no-chain --allow-vulnerable-runtimes"
                            + BareMachines.BINARIES);
            machines.run(1, "statemesh zone invite /srv/guest.invitation --name guest");

            assertThat(machines.runInGuest(
                            2,
                            "guest",
                            "statemesh node join /srv/guest.invitation" + BareMachines.BINARIES
                                    + "; stat -fc %T /sys/fs/cgroup; ip -brief link show type wireguard"))
                    .contains("guest is ready", "cgroup2fs", "smesh0", "exit code 0");

            machines.run(1, "statemesh deploy web --path /usr/lib/statemesh/examples/hello --memory 64Mi --no-wait");
            machines.eventually(
                    1,
                    "curl -fsS -m 20 --cacert /var/lib/statemesh/zone/ca.crt --connect-to ::192.0.2.1: $(kubectl get application web -o jsonpath={.status.urls[0]})");
            assertThat(machines.run(1, "statemesh apps exec web -- busybox cat /sys/fs/cgroup/memory.max"))
                    .isEqualTo(Long.toString(64 << 20));
        }
    }
}
